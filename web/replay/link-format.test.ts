import { expect, test } from 'vitest';
import { recorded } from '../fixtures/recorded.ts';
import { pack, unpack } from './link-format.ts';

const packed = await pack(recorded);
const problemOf = async (text: string) => (await unpack(text)).problem;

test('a recording comes back as it was, also over several lines and with words after it', async () => {
  expect(await unpack(`${packed.slice(0, 50)}\n ${packed.slice(50)}). Have a look`)).toEqual({ recording: recorded });
});

test('a link of format 1 opens with all of its tabs and steps', async () => {
  // A page that knew only format 1 made this link from the recording of the gallery.
  const link =
    '1.402.eJztk7FOwzAQhl-luvkGxwlFeCsDYkDqUBZUeTDNEUckDthXVVXVd0dJqjStCEFANybr9Pu7z7bOO2DzHEAtd-BMSaBglhpAWFVpXTzMYwkIoagYlEDIw53xoF5MEWiPHTNnJj9Jro_g_LGpWjAaBG_JHZmn2VXcMXHHsF_3kYX1tJkk0yO3uG-qlpuechqh2jjy9RUFRigxxqH161SMpNFIKkfSf_-F_RohML21w_6auxQUcJURW_KAUIZmwovcUbslZypBga0cbQHhfW0c57wFFdVTVVIIJmu26no6Dw1Xa_67Xta4jNJDv0SK77bELi2orNxJKs-E9a_QuBQodd9tyRSdOhbiIu6-sCSf9YQ3nwopy8Kg70enYUu5_53j7D0lCq33ev8BdN5vHw';
  expect(await unpack(link)).toEqual({ recording: recorded });
});

test('a link that is cut anywhere is known as cut', async () => {
  for (let length = 0; length < packed.length; length += 1)
    expect(await problemOf(packed.slice(0, length)), `${length} characters`).toBe('cut');
});

test('a changed link is known as damaged, and one of a later format as newer', async () => {
  for (const letter of ['!', packed[40] === 'A' ? 'B' : 'A'])
    expect(await problemOf(packed.slice(0, 40) + letter + packed.slice(41))).toBe('damaged');
  expect(await problemOf('nonsense')).toBe('damaged');
  expect(await problemOf(await pack({ ...recorded, steps: [] }))).toBe('damaged');
  expect(await problemOf(`3${packed.slice(1)}`)).toBe('newer');
});
