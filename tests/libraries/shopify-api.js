// Shopify's GraphQL Admin API on its published schema. Each line of the input is a request with the shop's data, and
// each line of the output is its response. The data has the form of webhooks, and shopify-objects.js converts it.
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { gunzipSync } from "node:zlib";
import * as graphql from "graphql";
import { findDenial } from "./shopify-access.js";
import { createOrderMutations, createRoot } from "./shopify-objects.js";

const file = "package/dist/data/admin_2026-10.json.gz";
const sha256 = "f3b522f264556925eada700e795e4a002a9cba83444ebcc6c0d724254a0c6593";

// Only the schema is taken from the package, which is neither installed nor run.
function loadSchema() {
  const cache = fileURLToPath(new URL("node_modules/.cache", import.meta.url));
  const path = join(cache, sha256);
  if (!existsSync(path)) {
    mkdirSync(cache, { recursive: true });
    const cwd = mkdtempSync(path);
    const archive = execFileSync("npm", ["pack", "@shopify/dev-mcp@1.16.0", "--silent", "--ignore-scripts"], { cwd });
    execFileSync("tar", ["xzf", `${archive}`.trim(), file], { cwd });
    renameSync(join(cwd, file), path);
    rmSync(cwd, { recursive: true });
  }

  const content = readFileSync(path);
  if (createHash("sha256").update(content).digest("hex") !== sha256) {
    throw new Error(`${path} is not the expected schema.`);
  }

  return graphql.buildClientSchema(JSON.parse(gunzipSync(content)).data, { assumeValid: true });
}

const schema = loadSchema();
const isConnection = (type) => graphql.getNamedType(type).name.endsWith("Connection");

// Returns the requested cost, and throws if the query breaks the schema or one of Shopify's documented limits.
function check(document, isBulk) {
  const fail = (message) => { throw new Error(message); };
  graphql.validate(schema, document).forEach((error) => fail(error.message));
  const types = new graphql.TypeInfo(schema);
  const parents = [{ times: 1, depth: 0, isInList: false }];
  let [cost, connections] = [0, 0];
  const enter = (field) => {
    const [type, name, here] = [types.getType(), field.name.value, { ...parents.at(-1) }];
    if (isConnection(type)) {
      const first = Number(field.arguments?.find((one) => one.name.value === "first")?.value.value);
      const node = graphql.getNamedType(graphql.getNamedType(type).getFields().nodes.type);
      const isNode = (graphql.isAbstractType(node) ? schema.getPossibleTypes(node) : [node])
        .every((object) => object.getInterfaces().some((one) => one.name === "Node"));
      if (isBulk ? ++connections > 5 || here.depth++ > 2 || here.isInList || !isNode : !(first <= 250)) {
        fail(`${name} cannot be queried in this way.`);
      }

      cost += 2 * here.times;
      here.times *= first;
    } else if (field.selectionSet && name !== "edges" && name !== "pageInfo") {
      cost += here.times;
      here.isInList ||= graphql.isListType(graphql.getNullableType(type));
    }

    parents.push(here);
  };
  graphql.visit(document, graphql.visitWithTypeInfo(types, { Field: { enter, leave: () => void parents.pop() } }));
  return cost > 1000 ? fail(`The query costs ${cost} points.`) : cost;
}

const sortFields = { ID: "id", CREATED_AT: "createdAt", PROCESSED_AT: "processedAt", UPDATED_AT: "updatedAt" };

// Records with the same time come in the order of their ids.
function sort(nodes, sortKey) {
  const field = sortFields[sortKey];
  const byId = (one, other) => `${one.id}`.localeCompare(`${other.id}`, "en", { numeric: true });
  const byTime = (one, other) => new Date(one[field]) - new Date(other[field]);
  return sortKey ? nodes.toSorted((one, other) => byTime(one, other) || byId(one, other)) : nodes;
}

function toPage(all, { first = all.length, after, query = "", sortKey }, pageSize, isBulk) {
  const [, filter, since] = /(\w+)_at:>='(.*)'/.exec(query) ?? [];
  const found = sort(all.filter((node) => !since || new Date(node[`${filter}At`]) >= new Date(since)), sortKey);
  const start = Number(after ?? 0);
  const nodes = found.slice(start, start + (isBulk ? first : Math.min(first, pageSize)));
  const edges = nodes.map((node, index) => ({ node, cursor: `${start + index + 1}` }));
  const pageInfo = { hasNextPage: start + nodes.length < found.length, endCursor: edges.at(-1)?.cursor };
  return { nodes, edges, pageInfo };
}

function run(request, isBulk) {
  const document = graphql.parse(request.query);
  const cost = check(document, isBulk);
  const fieldResolver = (source, args, context, info) => {
    // A bulk operation leaves out a field that the app may not read, and does not say so.
    const denial = request.denied[info.fieldName] ?? findDenial(request, info);
    if (denial && isBulk && info.path.prev) {
      return null;
    } else if (denial) {
      throw new graphql.GraphQLError(denial, { extensions: { code: "ACCESS_DENIED" } });
    }

    const value = graphql.defaultFieldResolver(source, args, context, info);
    const pageSize = info.fieldName === "webhookSubscriptions" ? 250 : request.pageSize;
    return isConnection(info.returnType) ? toPage(value ?? [], args, pageSize, isBulk) : value;
  };
  const added = [];
  const rootValue = {
    ...createRoot(request),
    ...createOrderMutations(request, (item) => added.push({ list: "orders", item })),
    bulkOperationRunQuery: ({ query, groupObjects }) => {
      const [{ data, errors }, id] = [run({ ...request, query }, true).body, `${(request.lists.bulk ?? []).length}`];
      const lines = errors ? [] : toLines(Object.values(data)[0]);
      lines.sort((one, other) => (groupObjects ? 0 : !!one.__parentId - !!other.__parentId));
      const content = lines.map((line) => `${JSON.stringify(line)}\n`).join("");
      added.push({ list: "bulk", item: { id, content, errorCode: errors && "ACCESS_DENIED" } });
      return { bulkOperation: { id }, userErrors: [] };
    },
    bulkOperation: ({ id }) => {
      const { content, errorCode = request.bulkStatus === "FAILED" ? "TIMEOUT" : null } = request.lists.bulk[id];
      const url = content ? `${request.url}/bulk/${id}` : null;
      return { status: errorCode ? "FAILED" : request.bulkStatus, errorCode, url };
    },
    webhookSubscriptions: ({ uri }) => request.lists.webhooks?.filter((one) => one.uri === uri),
    webhookSubscriptionCreate: ({ topic, webhookSubscription: { uri } }) => {
      added.push({ list: "webhooks", item: { id: request.lists.webhooks?.length ?? 0, topic, uri } });
      return { userErrors: [] };
    },
  };
  const body = graphql.executeSync({ schema, document, rootValue, fieldResolver, variableValues: request.variables });
  const invalid = body.errors?.find((error) => !error.extensions.code);
  if (invalid) {
    throw invalid;
  }

  return { body, cost, added };
}

function toLines(connection, __parentId) {
  return connection.edges.flatMap(({ node }) => [
    { ...Object.fromEntries(Object.entries(node).filter(([, value]) => !value?.edges)), __parentId },
    ...Object.values(node).filter((value) => value?.edges).flatMap((list) => toLines(list, node.id)),
  ]);
}

for await (const line of createInterface({ input: process.stdin })) {
  try {
    console.log(JSON.stringify(run(JSON.parse(line), false)));
  } catch (error) {
    console.log(JSON.stringify({ invalid: error.message }));
  }
}
