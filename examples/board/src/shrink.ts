/** In pixels: the longer side of a stored photo. A receipt is still legible. */
const maxSide = 2048;
/** A smaller photo stays as it is. */
const smallBytes = 300_000;

/** A camera's photo as a smaller JPEG. Other pictures stay as they are, since they may be animated or transparent. */
export async function shrink(file: Blob): Promise<Blob> {
  if (file.size <= smallBytes || !/^image\/(jpeg|hei[cf])$/.test(file.type)) return file;
  try {
    const image = await createImageBitmap(file); // upright, however the camera was held
    const scale = Math.min(1, maxSide / Math.max(image.width, image.height));
    const canvas = new OffscreenCanvas(Math.ceil(image.width * scale), Math.ceil(image.height * scale));
    const context = canvas.getContext('2d');
    if (!context) return file;
    context.imageSmoothingQuality = 'high';
    context.drawImage(image, 0, 0, canvas.width, canvas.height);
    image.close();
    const small = await canvas.convertToBlob({ type: 'image/jpeg', quality: 0.8 });
    const name = file instanceof File ? file.name.replace(/\.hei[cf]$/i, '.jpg') : '';
    return small.size < file.size ? new File([small], name, { type: small.type }) : file;
  } catch {
    return file; // it is too large for this device's memory
  }
}
