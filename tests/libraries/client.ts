// A shop's program, written against types that are generated from the OpenAPI documents.
import createClient from "openapi-fetch";
import type { paths as Fraud } from "./fraud.js";
import type { paths as Recommendation } from "./recommendation.js";

declare const process: { argv: string[] };
const [fraudUrl, assessKey, recommendationUrl, readKey] = process.argv.slice(2);

// Compiles only if the value has exactly the expected type, so it rejects `any` and unions.
type Same<A, B> = (<T>() => T extends A ? 1 : 2) extends <T>() => T extends B ? 1 : 2 ? true : false;
const exactly = <Expected,>() =>
  <Actual,>(value: Actual, ..._: Same<Actual, Expected> extends true ? [] : [never]) => value;

const fraud = createClient<Fraud>({ baseUrl: fraudUrl, headers: { "X-Api-Key": assessKey } });
const payment = { paymentId: "pay-1", amount: 2598, currency: "GBP" };
const assessed = await fraud.POST("/v1/assess", { body: payment });
if (assessed.error) throw new Error(JSON.stringify(assessed.error));

// @ts-expect-error The amount is required.
const incomplete = await fraud.POST("/v1/assess", { body: { paymentId: "pay-2", currency: "GBP" } });

const shop = createClient<Recommendation>({ baseUrl: recommendationUrl, headers: { "X-Api-Key": readKey } });
const recommended = await shop.GET("/v1/recommendations", { params: { query: { customerId: "ann", count: 2 } } });
if (recommended.error) throw new Error(JSON.stringify(recommended.error));

console.log(JSON.stringify({
  paymentId: exactly<string>()(assessed.data.paymentId),
  decision: exactly<"Allow" | "Review" | "Block" | "StepUp">()(assessed.data.decision),
  isProbability: exactly<number>()(assessed.data.score) <= 1,
  invalid: Object.keys(incomplete.error?.errors ?? {}),
  products: recommended.data.items.map((item) => exactly<string>()(item.productId)).sort(),
  positions: recommended.data.items.map((item) => exactly<number>()(item.position)),
}));
