/** The Content Security Policy accepts a style element only with this nonce, which the master puts in index.html. */
export const styleNonce = document.querySelector<HTMLElement>('link[nonce]')?.nonce ?? '';
