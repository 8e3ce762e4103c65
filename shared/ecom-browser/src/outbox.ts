import { Memory } from "./memory.js";

/** An event in the format of Segment. */
export interface ShopEvent {
  type: "track" | "page" | "identify";
  event?: string;
  messageId: string;
  anonymousId: string;
  userId?: string;
  timestamp: string;
  properties?: Record<string, unknown>;
  traits?: Record<string, unknown>;
  context?: Record<string, unknown>;
}

interface Verdict {
  status: string;
  reason?: string | null;
}

const mostKept = 200;
const mostSent = 50;
const longestWait = 60_000;

/** Sends events in their order, and again until the platform has answered; it knows an event that comes twice. */
export class Outbox {
  private busy = false;
  private isDue = false;
  private wait = 1_000;

  constructor(
    private readonly address: string,
    private readonly key: string,
    private readonly memory: Memory,
    private readonly refused: (event: ShopEvent, reason: string) => void,
  ) {}

  add(event: ShopEvent): void {
    this.memory.write("queue", [...this.waiting(), event].slice(-mostKept));
    // What one click causes goes out together.
    this.sendIn(50);
  }

  async send(): Promise<void> {
    if (this.busy) {
      return;
    }

    this.busy = true;
    try {
      for (let batch = this.next(); batch.length > 0; batch = this.next()) {
        const answer = await this.post(batch);
        if (answer.status === 408 || answer.status === 429 || answer.status >= 500) {
          throw new Error(`${answer.status}`);
        }

        this.forget(batch);
        await this.report(batch, answer);
        this.wait = 1_000;
      }
    } catch {
      this.sendIn(this.wait);
      this.wait = Math.min(this.wait * 2, longestWait);
    } finally {
      this.busy = false;
    }
  }

  // One attempt at a time is planned: what happens while the platform is away waits for it too.
  private sendIn(milliseconds: number): void {
    if (!this.isDue) {
      this.isDue = true;
      setTimeout(() => {
        this.isDue = false;
        void this.send();
      }, milliseconds);
    }
  }

  private waiting(): ShopEvent[] {
    return this.memory.read<ShopEvent[]>("queue", []);
  }

  private next(): ShopEvent[] {
    return this.waiting().slice(0, mostSent);
  }

  // Text needs no question to the server beforehand, and a request with keepalive outlives the page.
  private post(batch: ShopEvent[]): Promise<Response> {
    const body = JSON.stringify({ writeKey: this.key, sentAt: new Date().toISOString(), batch });
    return fetch(`${this.address}/v1/batch`, {
      method: "POST",
      headers: { "Content-Type": "text/plain" },
      body,
      keepalive: body.length < 60_000,
      credentials: "omit",
    });
  }

  // Another tab may have added some meanwhile.
  private forget(batch: ShopEvent[]): void {
    const sent = new Set(batch.map((event) => event.messageId));
    this.memory.write("queue", this.waiting().filter((event) => !sent.has(event.messageId)));
  }

  private async report(batch: ShopEvent[], answer: Response): Promise<void> {
    const body = (await answer.json().catch(() => ({}))) as { results?: Verdict[]; title?: string };
    batch.forEach((event, index) => {
      const verdict = body.results?.[index];
      if (verdict ? verdict.status === "rejected" : !answer.ok) {
        this.refused(event, verdict?.reason ?? body.title ?? `${answer.status}`);
      }
    });
  }
}
