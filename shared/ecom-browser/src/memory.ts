/** Stores values in localStorage, or in memory if the browser does not allow that. */
export class Memory {
  private readonly page = new Map<string, string>();

  read<T>(name: string, fallback: T): T {
    try {
      const text = this.text(name);
      return text ? (JSON.parse(text) as T) : fallback;
    } catch {
      return fallback;
    }
  }

  write(name: string, value: unknown): void {
    const text = JSON.stringify(value);
    try {
      localStorage.setItem(`ecom.${name}`, text);
      this.page.delete(name);
    } catch {
      // Storage is blocked or full, so the value lasts only as long as the page.
      this.page.set(name, text);
    }
  }

  clear(): void {
    this.page.clear();
    try {
      for (const key of Object.keys(localStorage).filter((key) => key.startsWith("ecom."))) {
        localStorage.removeItem(key);
      }
    } catch {
      // Storage is blocked, so there is nothing to delete.
    }
  }

  private text(name: string): string | null {
    return this.page.get(name) ?? localStorage.getItem(`ecom.${name}`);
  }
}
