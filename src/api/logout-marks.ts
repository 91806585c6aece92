/** The start of the names in `localStorage` that mark invitations as logged out. The room's menu listens for them. */
export const logoutFolder = 'tabring/logged-out/';
