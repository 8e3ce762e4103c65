using Ecom.Api.Forecasting;
using Ecom.Console.Api;
using Ecom.Console.Components;

namespace Ecom.Console.Stock;

/// <summary>A promotion, shop event, launch, markdown or price test, as the calendar shows it.</summary>
/// <param name="Plan">The service's record.</param>
public sealed record CalendarEntry(
    object Plan, string Kind, string Id, string Name, DateOnly FirstDay, DateOnly? LastDay, string Details)
{
    public static OrderedDictionary<string, (string Title, Tone Tone)> Kinds { get; } = new()
    {
        ["promotion"] = ("Promotion", Tone.Info),
        ["event"] = ("Shop event", Tone.Warning),
        ["launch"] = ("Launch", Tone.Good),
        ["markdown"] = ("Markdown", Tone.Bad),
        ["test"] = ("Price test", Tone.Neutral),
    };

    /// <summary>The address of its own page, if it has one.</summary>
    public string? Link { get; init; }

    /// <summary>The product that it applies to, if there is only one.</summary>
    public string? ProductId { get; init; }

    /// <summary>What it applies to otherwise.</summary>
    public string? Scope { get; init; }

    public bool IsCancelled { get; init; }

    /// <summary>The last day of its bar. A launch without an end takes one day.</summary>
    public DateOnly End => LastDay ?? FirstDay;

    public string Caption => Plan switch
    {
        Promotion => $"{Name}, {Details}",
        SalesEvent => Name,
        _ => $"{Kinds[Kind].Title}: {Name}",
    };

    /// <summary>Reads the entries of the shop or of one product, earliest first.</summary>
    /// <param name="from">Leaves out the promotions and events that end before this day.</param>
    public static async Task<CalendarEntry[]> LoadAsync(
        ServiceApi api, Format format, DateOnly? from, string? productId, CancellationToken cancellation)
    {
        var lists = await Task.WhenAll(
            ReadAsync<Promotion>("promotions", Create, from),
            productId is null ? ReadAsync<SalesEvent>("events", Create, from) : Task.FromResult<CalendarEntry[]>([]),
            ReadAsync<Launch>("launches", Create),
            ReadAsync<Markdown>("markdowns", one => Create(one, format)),
            ReadAsync<PriceTest>("price-tests", one => Create(one, format)));
        return [.. lists.SelectMany(list => list).OrderBy(entry => entry.FirstDay)];

        async Task<CalendarEntry[]> ReadAsync<T>(string path, Func<T, CalendarEntry> create, DateOnly? first = null)
        {
            var list = api.Forecasting($"v1/{path}").With("from", first).With("productId", productId);
            return [.. (await list.GetAllAsync<T>(cancellation)).Select(create)];
        }
    }

    /// <summary>Whether it lasts until a day or longer. A launch lasts while it shapes the forecast.</summary>
    public bool LastsUntil(DateOnly day) => !IsCancelled && (End >= day || Plan is Launch { Weight: > 0 });

    private static CalendarEntry Create(Promotion one) => new(
        one, "promotion", one.PromotionId, one.Name, one.FirstDay, one.LastDay,
        $"{Format.Percent(one.Discount, Math.Round(one.Discount, 2) == Math.Round(one.Discount, 3) ? 0 : 1)} off")
    {
        ProductId = one.Products is [var only] ? only : null,
        Scope = one.Category ?? (one.Products is { } some ? Format.Count(some.Length, "product") : "Whole shop"),
    };

    private static CalendarEntry Create(SalesEvent one) =>
        new(one, "event", one.EventId, one.Name, one.FirstDay, one.LastDay, Format.Words(one.Kind))
        {
            Scope = one.Category ?? "Whole shop",
        };

    private static CalendarEntry Create(Launch one)
    {
        var plan = one.Units is { } units
            ? $"{Format.Count(units, "unit")} until {Format.Day(one.LastDay)}"
            : $"{(one.Like is null ? "Replaces" : "Like")} {one.SourceName ?? one.SourceId}"
                + (one.Factor == 1 ? "" : $", at {Format.Percent(one.Factor)}");
        var details = $"{plan}. {Format.Count(one.Sold)} sold so far."
            + (one.Weight is null ? "" : $" The plan makes up {Format.Percent(one.Weight)} of the forecast.")
            + (one.ProductsWithoutStock == 0 ? "" : " Report its stock, even if it is 0, to get a proposal.");
        return new(one, "launch", one.Id, one.Name ?? one.Id, one.FirstDay, one.LastDay, details)
        {
            Link = Links.Product(one.Id),
            Scope = one.Id,
        };
    }

    private static CalendarEntry Create(Markdown one, Format format)
    {
        var details = $"{Format.Words(one.State)}. {Format.Count(one.Plan.Units, "unit")} to sell, with an expected "
            + $"revenue of {format.Money(one.Plan.WithMarkdown.Sales)}."
            + (one.IsCancelled ? "" : " It stops reorder proposals until you cancel it.");
        return new(one, "markdown", $"{one.Id}", one.Plan.Name, one.Plan.FirstDay, one.Plan.ClearBy, details)
        {
            Link = $"/prices/markdowns/{one.Id}",
            Scope = Format.Count(one.Plan.Products, "product"),
            IsCancelled = one.IsCancelled,
        };
    }

    private static CalendarEntry Create(PriceTest one, Format format)
    {
        var name = $"{format.Money(one.Plan.TestPrice)} against {format.Money(one.Plan.Price)}";
        return new(one, "test", $"{one.Id}", name, one.Plan.FirstDay, one.Plan.LastDay, Format.Words(one.State))
        {
            Link = $"/prices/tests/{one.Id}",
            ProductId = one.Plan.ProductId,
            IsCancelled = one.IsCancelled,
        };
    }
}
