// A real OpenID Connect provider for tests: node provider.mjs ISSUER CLIENT_SECRET REDIRECT_URI...
// It signs with a new key after every start. Its pages load nothing from elsewhere, unlike the library's own.
import { generateKeyPairSync, randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import http from 'node:http';
import https from 'node:https';
import { text } from 'node:stream/consumers';
import Provider from 'oidc-provider';

const [issuer, secret, ...redirects] = process.argv.slice(2);
const key = generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey.export({ format: 'jwk' });

// A native client may use any port of a loopback address.
const client = { application_type: 'native', redirect_uris: ['http://127.0.0.1/callback', 'http://127.0.0.1/', ...redirects] };

const provider = new Provider(issuer, {
  clients: [
    { ...client, client_id: 'moorage', client_secret: secret },
    { ...client, client_id: 'moorage-public', token_endpoint_auth_method: 'none' },
  ],
  jwks: { keys: [{ ...key, kid: randomUUID() }] },
  cookies: { keys: [randomUUID()] },
  claims: { email: ['email', 'email_verified'], profile: ['groups'] },
  features: { devInteractions: { enabled: false } },
  pkce: { required: () => true },
  // The account 'ann+ops+shop' is ann@example.org in the groups ops and shop.
  findAccount(context, accountId) {
    const [name, ...groups] = accountId.split('+');
    return { accountId, claims: () => ({ sub: accountId, email: `${name}@example.org`, email_verified: true, groups }) };
  },
  renderError(context, error) {
    context.body = JSON.stringify(error);
  },
});

async function interact(request, response) {
  const { params } = await provider.interactionDetails(request, response);
  if (request.method === 'GET') {
    response.setHeader('content-type', 'text/html');
    response.end('<form method="post"><input name="account" aria-label="Account"><button>Continue</button></form>');
    return;
  }
  const accountId = new URLSearchParams(await text(request)).get('account');
  if (!accountId) {
    await provider.interactionFinished(request, response, { error: 'access_denied', error_description: 'The user cancelled.' });
    return;
  }
  const grant = new provider.Grant({ accountId, clientId: params.client_id });
  grant.addOIDCScope(params.scope);
  await provider.interactionFinished(request, response, { login: { accountId }, consent: { grantId: await grant.save() } });
}

const protocol = provider.callback();
function serve(request, response) {
  if (!request.url.startsWith('/interaction/')) return protocol(request, response);
  return interact(request, response).catch((error) => response.writeHead(400).end(String(error)));
}

const url = new URL(issuer);
const server = url.protocol === 'https:'
  ? https.createServer({ key: readFileSync('key.pem'), cert: readFileSync('certificate.pem') }, serve)
  : http.createServer(serve);
server.listen(url.port, url.hostname, () => console.log('listening'));

// The test's JVM holds the other end, also if it is killed.
process.stdin.on('end', () => process.exit()).resume();
