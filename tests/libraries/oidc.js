// Runs an OpenID Connect provider for the console at the given address, and prints its own address.
import { once } from "node:events";
import { createServer } from "node:http";
import { text } from "node:stream/consumers";
import Provider from "oidc-provider";

// The library's own pages load a font from another host.
const form = `<!DOCTYPE html><link rel="icon" href="data:,"><form method="post">
  <label>Account <input name="account"></label> <label>Groups <input name="groups"></label>
  <button>Continue</button></form>`;

const server = createServer().listen(0, "127.0.0.1");
await once(server, "listening");

// To a browser, localhost and the console's 127.0.0.1 are different sites.
const issuer = `http://localhost:${server.address().port}`;
const groups = new Map();
const provider = new Provider(issuer, {
  clients: [{ client_id: "ecom", client_secret: "secret", redirect_uris: [`${process.argv[2]}signin-oidc`] }],
  clientDefaults: { token_endpoint_auth_method: "client_secret_post" },
  claims: { email: ["email", "email_verified"], profile: ["name"], groups: ["groups"] },
  features: { devInteractions: { enabled: false } },
  findAccount: (_, sub) => ({
    accountId: sub,
    claims: () => ({ sub, email: `${sub}@shop.example`, email_verified: sub !== "unverified", groups: groups.get(sub) }),
  }),
});

async function signIn(request, response) {
  const fields = new URLSearchParams(await text(request));
  const accountId = fields.get("account");
  groups.set(accountId, fields.get("groups").split(" "));
  const grant = new provider.Grant({ accountId, clientId: "ecom" });
  grant.addOIDCScope("openid profile email groups");
  const result = accountId ? { login: { accountId }, consent: { grantId: await grant.save() } } : { error: "access_denied" };
  await provider.interactionFinished(request, response, result);
}

const handle = provider.callback();
server.on("request", (request, response) => {
  if (!request.url.startsWith("/interaction/")) {
    handle(request, response);
  } else if (request.method === "POST") {
    signIn(request, response);
  } else {
    response.setHeader("Content-Type", "text/html").end(form);
  }
});
console.log(issuer);
