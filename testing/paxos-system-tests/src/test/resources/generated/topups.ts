// Tops up accounts with the generated client until it gets SIGTERM, and checks each receipt.
//
// Usage: node topups.js URL PASSWORD CREDIT ACCOUNT...
import { Configuration, RequestsApi, ResponseError } from "./index";
import type { Payment, Receipt, TopUp } from "./index";

declare const process: { argv: string[]; on(signal: string, handle: () => void): void };

const [basePath, accessToken, credit, ...accounts] = process.argv.slice(2);
const api = new RequestsApi(new Configuration({ basePath, accessToken }));
let isRunning = true;
process.on("SIGTERM", () => (isRunning = false));

/** Repeats a command with its key until it has a result, or is refused for good. */
async function untilAnswered(topUp: TopUp, idempotencyKey: string): Promise<Receipt> {
  for (const end = Date.now() + 60_000; ; ) {
    try {
      return await api.topUp({ topUp, idempotencyKey }, { signal: AbortSignal.timeout(15_000) });
    } catch (failure) {
      const answer = failure instanceof ResponseError ? failure.response : undefined;
      const problem = await answer?.json().catch(() => undefined);
      const seconds = Number(answer?.headers.get("Retry-After") ?? 0);
      const isUnchanged = problem?.mayBeApplied === false;
      if ((isUnchanged && seconds === 0) || Date.now() > end) {
        throw new Error(`${idempotencyKey}: ${JSON.stringify(problem)}`, { cause: failure });
      } else if (!isUnchanged) {
        console.log(`in doubt ${answer?.status ?? 0}`);
      }
      await new Promise((wake) => setTimeout(wake, Math.max(seconds * 1000, 100)));
    }
  }
}

function cents(amount: string): bigint {
  return BigInt(amount.replace(/\.(\d\d)$/, "$1"));
}

async function topUp(account: string): Promise<void> {
  const payment: Payment = { atClass: "Card", number: account };
  let last: Receipt = { id: account, balance: "0.00", payment };
  for (let count = 1n; isRunning; count++) {
    // A long that no double holds travels in quotes.
    const owner = account as unknown as number;
    const request = { account: owner, lastReceipt: last.id, credit, payment: last.payment };
    last = await untilAnswered(request, last.id);
    if (
      BigInt(last.id) !== BigInt(account) + count ||
      cents(last.balance) !== cents(credit) * count ||
      last.payment.atClass !== "Card" ||
      last.payment.number !== account
    ) {
      throw new Error(`top-up ${count} of ${account} got ${JSON.stringify(last)}`);
    }
    console.log(`credited ${account}`);
  }
}

accounts.forEach(topUp);
