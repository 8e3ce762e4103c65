// Sends each event of the specification with Segment's library for Node.js and prints the result of each call.
import { readFileSync } from "node:fs";
import { Analytics } from "@segment/analytics-node";

const [host, writeKey] = process.argv.slice(2);
const spec = JSON.parse(readFileSync(new URL("spec.json", import.meta.url)));

async function send(key, events, properties) {
  // All events go into one batch, because batches can overtake each other.
  const analytics = new Analytics({ host, writeKey: key, flushAt: events.length });
  const start = Date.now() - events.length;
  for (const [index, event] of events.entries()) {
    // Otherwise, the speed of the machine would decide whether a refund and a cancellation have the same time.
    const timestamp = new Date(start + index);
    analytics.track({ event, userId: "ann", properties, timestamp }, (error, sent) => console.log(
      error ? `failed ${sent.failedDelivery().reason.message}` : `sent ${sent.event.messageId} ${event}`));
  }

  await analytics.closeAndFlush();
}

await send(writeKey, spec.events, spec.properties);
await send(writeKey, ["Product Viewed"], { product_id: "" });
await send("none-such", ["Product Viewed"], spec.properties);
