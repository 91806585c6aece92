// If the host's security policy requires Trusted Types, this lets the page start its own workers, and no script from elsewhere.
try {
  globalThis.trustedTypes?.createPolicy('default', {
    createScriptURL: (url) => (new URL(url, document.baseURI).origin === location.origin ? url : null),
  });
} catch (error) {
  console.warn(error);
}
