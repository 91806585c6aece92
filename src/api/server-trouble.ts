/**
 * Why a tab that has a network gets no connection to its server.
 *
 * 'login': a proxy asks for a login, redirects, or shows another page. 'down': a proxy answers, and the server behind it does not, or
 * is busy. 'newer': the server has a newer version of Tabring, so reload the page. 'older': it has an older one, and must be updated.
 * 'refused': any other answer, or the function for `signaling` fails.
 */
export type ServerTrouble = 'login' | 'down' | 'newer' | 'older' | 'refused';
