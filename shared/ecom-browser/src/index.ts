import { Memory } from "./memory.js";
import { Outbox, type ShopEvent } from "./outbox.js";
import { ask, draw, type Item, type Look, type Question, type Recommendations } from "./recommendations.js";

export type { Item, Look, Question, Recommendations, ShopEvent };

/** How a page is connected to the platform. */
export interface Settings {
  /** Address of ingestion, for example "https://events.shop.example". */
  events: string;
  /** Address of recommendation; without it pages show none. */
  recommendations?: string;
  /** A key for pages: everybody can read it there, so never one of the server's. */
  key: string;
  /** True: nothing is kept, and no event or id is sent, before consent(true). */
  askFirst?: boolean;
  /** Milliseconds that a page waits for recommendations. Default 1,000. */
  patience?: number;
  /** Called for each event that is not accepted. Default: a warning in the console. */
  refused?: (event: ShopEvent, reason: string) => void;
}

/** What the page knows of a product that is looked at or bought. */
export interface Product {
  product_id: string;
  name?: string;
  category?: string;
  price?: number;
  currency?: string;
  quantity?: number;
  [property: string]: unknown;
}

/** An order, as the thank-you page knows it. */
export interface Order {
  order_id: string;
  products: Product[];
  total?: number;
  tax?: number;
  shipping?: number;
  /** The store or sales channel that took the order. */
  affiliation?: string;
  currency?: string;
  coupon?: string;
  [property: string]: unknown;
}

const mostClicks = 20;
const maxSearchLength = 4_000;

/** A shop's page: sends what the visitor does, and shows recommendations. */
export class Shop {
  private readonly memory = new Memory();
  private readonly outbox: Outbox;

  constructor(private readonly settings: Settings) {
    const warn = (event: ShopEvent, reason: string): void =>
      console.warn(`Ecom took no "${event.event ?? event.type}": ${reason}`);
    this.outbox = new Outbox(bare(settings.events), settings.key, this.memory, settings.refused ?? warn);
    addEventListener("online", () => void this.outbox.send());
    addEventListener("pagehide", () => void this.outbox.send());
    if (this.allowed) {
      void this.outbox.send();
    }
  }

  /** The browser's own id; it links what is done before and after somebody signs in. */
  get anonymousId(): string {
    const known = this.memory.read("id", "");
    const id = known || newId();
    if (!known && this.allowed) {
      this.memory.write("id", id);
    }

    return id;
  }

  /** The visitor gives or withdraws consent. Without it, what was kept is deleted and no event is sent. */
  consent(granted: boolean): void {
    if (!granted) {
      this.memory.clear();
    }

    this.memory.write("consent", granted);
  }

  /** Somebody has signed in. The platform believes a customer's id only from a key that may name one. */
  identify(userId: string, traits: Record<string, unknown> = {}): void {
    this.tell({ type: "identify", userId, traits });
    if (this.allowed) {
      this.memory.write("user", userId);
    }
  }

  /** Somebody has signed out; the next visitor is another one. */
  forget(): void {
    this.memory.write("user", "");
    this.memory.write("id", "");
  }

  page(properties: Record<string, unknown> = {}): void {
    this.tell({ type: "page", properties: { path: location.pathname, ...properties } });
  }

  viewed(product: Product): void {
    this.track("Product Viewed", { ...this.clickOf(product.product_id), ...product });
  }

  added(product: Product): void {
    this.track("Product Added", { ...this.clickOf(product.product_id), ...product });
  }

  removed(product: Product): void {
    this.track("Product Removed", product);
  }

  /** The visitor searched the shop; `results` is the number of products found. */
  searched(query: string, results?: number): void {
    this.track("Products Searched", { query, results });
  }

  /** An order was placed. Needs a key that may send orders; otherwise let the shop's server send it. */
  ordered(order: Order): void {
    this.track("Order Completed", order);
  }

  /** Any event, including custom ones. */
  track(event: string, properties: Record<string, unknown> = {}): void {
    this.tell({ type: "track", event, properties });
  }

  /** What to show this visitor; no products while the platform is down. */
  recommend(question: Question = {}): Promise<Recommendations> {
    const { recommendations, key, patience = 1_000 } = this.settings;
    if (!recommendations) {
      throw new Error("Set recommendations to the address of the service.");
    }

    return ask(bare(recommendations), key, this.allowed ? this.anonymousId : "", question, patience);
  }

  /** Fills an element with recommendations; what is shown and clicked counts for them. */
  async show(target: Element | string, question: Question = {}, look: Look = {}): Promise<Item[]> {
    const element = typeof target === "string" ? document.querySelector(target) : target;
    if (!element) {
      throw new Error(`The page has no ${String(target)}.`);
    }

    const { recommendationId, items } = await this.recommend(question);
    if (items.length > 0) {
      const part = (item: Item): Record<string, unknown> =>
        ({ product_id: item.productId, recommendation_id: recommendationId, position: item.position });
      draw(element, items, look, (item) => {
        this.track("Recommendation Clicked", part(item));
        this.keepClick(item.productId, recommendationId);
      });
      items.forEach((item) => this.track("Recommendation Shown", part(item)));
    }

    return items;
  }

  private get allowed(): boolean {
    return this.memory.read("consent", !this.settings.askFirst);
  }

  private tell(event: Omit<ShopEvent, "messageId" | "anonymousId" | "timestamp">): void {
    if (this.allowed) {
      const userId = this.memory.read("user", "");
      this.outbox.add({
        messageId: newId(),
        anonymousId: this.anonymousId,
        timestamp: new Date().toISOString(),
        context: { userAgent: navigator.userAgent, page: currentPage() },
        ...(userId ? { userId } : {}),
        ...event,
      });
    }
  }

  private keepClick(productId: string, recommendationId: string): void {
    if (this.allowed) {
      const others = this.memory.read<[string, string][]>("clicks", []).filter(([product]) => product !== productId);
      this.memory.write("clicks", [...others, [productId, recommendationId]].slice(-mostClicks));
    }
  }

  // The recommendation that brought the visitor to a product.
  private clickOf(productId: string): Record<string, string> {
    const click = this.memory.read<[string, string][]>("clicks", []).find(([product]) => product === productId);
    return click ? { recommendation_id: click[1] } : {};
  }
}

// URLs can hold tokens and e-mail addresses, so only campaign parameters and the referrer's origin are sent.
function currentPage(): Record<string, string | undefined> {
  const parameters = [location.search, location.hash].join("&").split(/[?&#]/);
  const campaign = parameters.filter((parameter) => /^utm_(campaign|source|medium|term|content)=/i.test(parameter));
  return {
    path: location.pathname,
    search: campaign.join("&").slice(0, maxSearchLength) || undefined,
    // Workers have no document.
    referrer: typeof document === "undefined" ? undefined : /^[^/]+\/\/[^/?#]+/.exec(document.referrer)?.[0],
  };
}

function bare(address: string): string {
  return address.replace(/\/+$/, "");
}

// randomUUID is not there on pages without TLS.
function newId(): string {
  return Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte) => byte.toString(16).padStart(2, "0")).join("");
}
