// Verifies deliveries with the library of Standard Webhooks, and prints whether each one is valid.
import { Webhook } from 'standardwebhooks';

const [now, deliveries] = process.argv.slice(2);
Date.now = () => Number(now);

function verify({ secret, body, headers }) {
  try {
    new Webhook(secret).verify(body, headers);
    return true;
  } catch {
    return false;
  }
}

console.log(JSON.stringify(JSON.parse(deliveries).map(verify)));
