import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { afterEach, beforeEach, mock, test } from "node:test";
import { gzipSync } from "node:zlib";
import { formatPrice, Shop } from "../dist/ecom.js";

const settings = { events: "http://events.test/", recommendations: "http://shown.test", key: "page" };
let kept, sent, answer;

beforeEach(() => {
  mock.timers.enable({ apis: ["setTimeout"] });
  kept = new Map([["ecom.consent", "true"]]);
  sent = [];
  answer = (batch) => Response.json({ results: batch.map(() => ({ status: "accepted" })) });
  const storage = {
    getItem: (key) => kept.get(key) ?? null,
    setItem: (key, text) => kept.set(key, text),
    removeItem: (key) => kept.delete(key),
  };
  globalThis.localStorage = new Proxy(
    storage,
    { ownKeys: () => [...kept.keys()], getOwnPropertyDescriptor: () => ({ enumerable: true, configurable: true }) });
  globalThis.location = { pathname: "/mugs" };
  globalThis.document = { referrer: "" };
  Object.defineProperty(globalThis, "navigator", { value: { userAgent: "a browser" }, configurable: true });
  globalThis.addEventListener = () => {};
  globalThis.fetch = async (address, request) => {
    const { batch, writeKey } = JSON.parse(request.body);
    sent.push({ address, writeKey, batch });
    return answer(batch);
  };
});

afterEach(() => mock.timers.reset());

function createUnasked(options) {
  kept.clear();
  return new Shop(options);
}

async function pass(milliseconds) {
  mock.timers.tick(milliseconds);
  for (let i = 0; i < 20; i++) {
    await null;
    await new Promise((done) => setImmediate(done));
  }
}

test("a page's events are sent in one batch, with the browser's id and the page's key", async () => {
  const shop = new Shop(settings);
  shop.page();
  shop.viewed({ product_id: "mug", price: 12.5 });
  await pass(50);

  assert.equal(sent.length, 1);
  assert.equal(sent[0].address, "http://events.test/v1/batch");
  assert.equal(sent[0].writeKey, "page");
  assert.deepEqual(sent[0].batch.map((event) => event.event ?? event.type), ["page", "Product Viewed"]);
  assert.equal(new Set(sent[0].batch.map((event) => event.anonymousId)).size, 1);
});

test("unsent events are sent unchanged by the next page", async () => {
  answer = () => { throw new TypeError("away"); };
  new Shop(settings).viewed({ product_id: "mug" });
  await pass(50);
  const first = sent[0].batch;

  answer = (batch) => Response.json({ results: batch.map(() => ({ status: "duplicate" })) });
  new Shop(settings);
  await pass(0);

  assert.deepEqual(sent.at(-1).batch, first);
  assert.deepEqual(JSON.parse(kept.get("ecom.queue")), []);
});

test("events are retried if the platform is busy, but not if it rejects them", async () => {
  const refused = [];
  const shop = new Shop({ ...settings, refused: (event, reason) => refused.push([event.event, reason]) });
  answer = () => new Response("", { status: 503 });
  shop.searched("mug");
  await pass(50);
  answer = () => Response.json({ results: [{ status: "rejected", reason: "query_missing" }] });
  await pass(1_000);
  await pass(60_000);

  assert.equal(sent.length, 2);
  assert.deepEqual(refused, [["Products Searched", "query_missing"]]);
});

test("new events cause no extra requests during an outage", async () => {
  const shop = new Shop(settings);
  answer = () => new Response("", { status: 503 });
  for (let i = 0; i < 30; i++) {
    shop.searched(`mug ${i}`);
    await pass(100);
  }

  assert.ok(sent.length <= 3, `${sent.length} requests in 3 seconds`);
  answer = (batch) => Response.json({ results: batch.map(() => ({ status: "accepted" })) });
  await pass(60_000);
  assert.equal(sent.at(-1).batch.length, 30);
});

test("without consent nothing is stored and nothing is sent", async () => {
  const shop = createUnasked(settings);
  shop.page();
  shop.identify("ann");
  await pass(50);
  assert.deepEqual([sent.length, kept.size], [0, 0]);

  shop.consent(true);
  shop.page();
  await pass(50);
  assert.equal(sent.length, 1);

  shop.consent(false);
  shop.page();
  await pass(50);
  assert.equal(sent.length, 1);
  assert.deepEqual([...kept.keys()], ["ecom.consent"]);
});

test("only a visitor who has said no has refused", () => {
  const shop = createUnasked(settings);
  assert.equal(shop.hasRefused, false);

  shop.consent(false);

  assert.equal(new Shop(settings).hasRefused, true);
});

test("without consent a recommendation request carries no id", async () => {
  const asked = [];
  globalThis.fetch = async (address) => {
    asked.push(new URL(address).searchParams.has("anonymousId"));
    return Response.json({ items: [] });
  };
  const shop = createUnasked(settings);

  await shop.recommend();
  shop.consent(true);
  await shop.recommend();

  assert.deepEqual(asked, [false, true]);
});

test("events whose upload was too slow are sent again", async () => {
  answer = () => new Response("", { status: 408 });
  new Shop(settings).searched("mug");
  await pass(50);
  await pass(1_000);

  assert.equal(sent.length, 2);
});

test("a page works without recommendations while the platform is unavailable", async () => {
  globalThis.fetch = async () => { throw new TypeError("away"); };

  assert.deepEqual((await new Shop(settings).recommend({ count: 3 })).items, []);
});

test("a recommendation request carries lists, the browser's id and the key", async () => {
  let asked;
  globalThis.fetch = async (address) => {
    asked = new URL(address);
    return Response.json({ recommendationId: "r", items: [] });
  };
  await new Shop(settings).recommend({ placement: "cart", cart: ["a&b", "c"] });

  assert.deepEqual(asked.searchParams.getAll("cart"), ["a&b", "c"]);
  assert.equal(asked.searchParams.get("writeKey"), "page");
  assert.equal(asked.searchParams.get("anonymousId"), JSON.parse(kept.get("ecom.id")));
});

test("the package is small enough for every page", () => {
  assert.ok(gzipSync(readFileSync(new URL("../dist/ecom.js", import.meta.url))).length <= 6 * 1024);
});

test("a search carries its result count, the campaign and the referrer's origin, and no other parameter", async () => {
  globalThis.location.search = "?token=secret&utm_source=news&UTM_Term=green+lamp&gclid=secret";
  globalThis.location.hash = "#/mugs?utm_medium=email&key=secret";
  globalThis.document.referrer = "https://mail.example/inbox?user=ann";
  new Shop(settings).searched("lamp", 0);
  await pass(50);

  const [{ context, properties }] = sent[0].batch;
  assert.deepEqual(properties, { query: "lamp", results: 0 });
  assert.deepEqual(context.page, {
    path: "/mugs",
    search: "utm_source=news&UTM_Term=green+lamp&gclid=&utm_medium=email",
    referrer: "https://mail.example",
  });
});

test("a rejected request for recommendations says why", async () => {
  globalThis.fetch = async () => Response.json({ title: "Unknown product" }, { status: 404 });

  const { items, error } = await new Shop(settings).recommend({ productId: "85123A" });

  assert.deepEqual([items, error], [[], "404: Unknown product"]);
});

test("prices have the minor units that the services use", () => {
  const table = readFileSync(new URL("../../Ecom.Shops/Tables/currencies.txt", import.meta.url), "utf8");
  for (const [currency, digits] of table.trim().split("\n").map((line) => line.split(" "))) {
    assert.equal(formatPrice({ amount: 123, currency }, "en").match(/\d[\d.]*/)[0], `${123 / 10 ** digits}`, currency);
  }

  assert.equal(formatPrice({ amount: 123450, currency: "EUR" }, "de"), "1.234,50\u00a0€");
  assert.match(formatPrice({ amount: 1250, currency: "EUR" }, "not a locale"), /12.50/);
});

test("a list keeps its order if it cannot be ranked", async () => {
  globalThis.fetch = async () => new Response("", { status: 503 });

  const { items, error } = await new Shop(settings).rank(["b", "a", "b"]);

  assert.deepEqual([items.map((item) => item.productId), error], [["b", "a"], "503"]);
});

test("a closing page sends its last events although a request is still running", async () => {
  const listeners = {};
  globalThis.addEventListener = (name, listener) => { listeners[name] = listener; };
  answer = () => new Promise(() => {});
  const shop = new Shop(settings);
  shop.page();
  await pass(50);

  shop.track("Last");
  listeners.pagehide();

  assert.equal(sent.at(-1).batch.at(-1).event, "Last");
});

test("a link from a mailing credits its recommendation with the first product of the page", async () => {
  globalThis.location.search = "?recommendation_id=01a2.email.0";
  const shop = new Shop(settings);
  shop.viewed({ product_id: "mug" });
  shop.viewed({ product_id: "cup" });
  shop.added({ product_id: "mug" });
  await pass(50);

  assert.deepEqual(
    sent[0].batch.map((event) => event.properties.recommendation_id), ["01a2.email.0", undefined, "01a2.email.0"]);
});

test("a customer token is sent only with consent and until sign-out, and is in no URL or storage", async () => {
  const [addresses, tokens] = [[], []];
  globalThis.fetch = async (address, { body = "{}" }) => {
    addresses.push(address);
    tokens.push(JSON.parse(body).customerToken);
    return Response.json(address.includes("/batch") ? { results: [{ items: [{ productId: "tea" }] }] } : { items: [] });
  };
  const shop = createUnasked({ ...settings, customerToken: "signed" });

  await shop.recommend();
  shop.consent(true);
  const { items } = await shop.recommend({ placement: "buy-again" });
  await shop.rank(["tea"]);
  assert.doesNotMatch([...addresses, ...kept.values()].join(), /signed/);
  shop.forget();
  await shop.recommend();

  assert.equal(items[0].productId, "tea");
  assert.deepEqual(tokens, [undefined, "signed", "signed", undefined]);
});
