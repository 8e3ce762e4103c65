/** What to ask for. Further parameters of GET /v1/recommendations are passed on. */
export interface Question {
  /** Default "home". */
  placement?: string;
  /** The product that the page shows. */
  productId?: string;
  cart?: string[];
  count?: number;
  category?: string[];
  brand?: string[];
  [parameter: string]: string | number | boolean | string[] | undefined;
}

export interface Item {
  position: number;
  productId: string;
  name: string | null;
  reason: { code: string; text: string };
}

export interface Recommendations {
  recommendationId: string;
  items: Item[];
}

/** How recommendations look in a page. */
export interface Look {
  /** Where a product's page is. Default: "/products/" and its id. */
  link?: (item: Item) => string;
  /** Draws an item in its link. Default: its name, and why it is shown. */
  draw?: (item: Item, link: HTMLAnchorElement) => void;
}

/** Asks the platform; an answer without products if it is away, so that a page never waits or breaks. */
export async function ask(
  address: string, key: string, anonymousId: string, question: Question, patience: number,
): Promise<Recommendations> {
  const query = new URLSearchParams({ ...(anonymousId ? { anonymousId } : {}), writeKey: key });
  for (const [name, value] of Object.entries(question)) {
    for (const one of Array.isArray(value) ? value : [value]) {
      if (one !== undefined) {
        query.append(name, `${one}`);
      }
    }
  }

  try {
    const answer = await fetch(`${address}/v1/recommendations?${query.toString()}`, {
      credentials: "omit",
      signal: AbortSignal.timeout(patience),
    });
    return answer.ok ? ((await answer.json()) as Recommendations) : nothing();
  } catch {
    return nothing();
  }
}

/** Puts a list of links into an element. Names are text, whatever they hold. */
export function draw(element: Element, items: Item[], look: Look, clicked: (item: Item) => void): void {
  const list = document.createElement("ul");
  list.className = "ecom-recommendations";
  for (const item of items) {
    const link = document.createElement("a");
    link.href = look.link?.(item) ?? `/products/${encodeURIComponent(item.productId)}`;
    link.addEventListener("click", () => clicked(item));
    (look.draw ?? drawName)(item, link);
    const row = document.createElement("li");
    row.append(link);
    list.append(row);
  }

  element.replaceChildren(list);
}

function drawName(item: Item, link: HTMLAnchorElement): void {
  link.textContent = item.name ?? item.productId;
  link.title = item.reason.text;
}

function nothing(): Recommendations {
  return { recommendationId: "", items: [] };
}
