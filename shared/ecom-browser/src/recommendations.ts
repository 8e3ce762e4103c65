/** A recommendation request. Other parameters of GET /v1/recommendations are passed on. */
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

/** Controls how recommendations are rendered. */
export interface Look {
  /** Returns the URL of a product's page. Default: "/products/" followed by its id. */
  link?: (item: Item) => string;
  /** Renders an item inside its link. Default: its name, with the reason as a tooltip. */
  draw?: (item: Item, link: HTMLAnchorElement) => void;
}

/** Requests recommendations. Returns an empty list on failure or timeout, so that the page keeps working. */
export async function fetchRecommendations(
  address: string, key: string, anonymousId: string, question: Question, timeout: number,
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
    const response = await fetch(`${address}/v1/recommendations?${query.toString()}`, {
      credentials: "omit",
      signal: AbortSignal.timeout(timeout),
    });
    return response.ok ? ((await response.json()) as Recommendations) : emptyResponse();
  } catch {
    return emptyResponse();
  }
}

/** Renders a list of links into an element. Names are inserted as text, never as HTML. */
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

function emptyResponse(): Recommendations {
  return { recommendationId: "", items: [] };
}
