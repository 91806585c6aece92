export default {
  testMatch: 'in-tabs.js',
  timeout: 150_000,
  expect: { timeout: 60_000 },
  use: { baseURL: process.env.PAGE, launchOptions: JSON.parse(process.env.LAUNCH_OPTIONS) },
};
