using System.Globalization;
using System.Net;
using Ecom.Console.Api;
using Ecom.Hosting.Http;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Routing;

namespace Ecom.Console.Components;

/// <summary>
/// A table that keeps its order and page in the address. It gets its rows from one of <see cref="From"/>,
/// <see cref="Load"/> and <see cref="Items"/>.
/// </summary>
/// <remarks>It offers a CSV file only if that can have more rows or columns than the screen.</remarks>
public sealed partial class DataTable<T>
{
    private const int ExportPageSize = 200;
    private const int MaxExportRows = 100_000;

    private readonly List<Column<T>> _columns = [];
    private ListPage<T>? _page;
    private string _path = "";

    /// <summary>Names the table for screen readers, and its CSV file.</summary>
    [Parameter, EditorRequired]
    public string Title { get; set; } = "";

    /// <summary>A list that takes <c>sort</c>, <c>limit</c> and an offset as cursor, and states its total.</summary>
    [Parameter]
    public Resource? From { get; set; }

    /// <summary>Returns all rows of an export in one array. It is for personal data, whose export is audited.</summary>
    [Parameter]
    public Resource? ExportFrom { get; set; }

    /// <summary>The field of the response that holds the rows, if the response is not an array.</summary>
    [Parameter]
    public string? Property { get; set; }

    /// <summary>Loads a page. It runs again when <see cref="For"/> changes.</summary>
    [Parameter]
    public Func<TableRequest, CancellationToken, Task<ListPage<T>>>? Load { get; set; }

    [Parameter]
    public object? For { get; set; }

    /// <summary>All rows of a list that is always short.</summary>
    [Parameter]
    public IEnumerable<T>? Items { get; set; }

    /// <summary>The columns.</summary>
    [Parameter, EditorRequired]
    public RenderFragment ChildContent { get; set; } = null!;

    /// <summary>The order unless the address has another, for example "-amount".</summary>
    [Parameter]
    public string? DefaultSort { get; set; }

    /// <summary>Prefixes the query parameters, so that a page can have several tables.</summary>
    [Parameter]
    public string? Name { get; set; }

    [Parameter]
    public int PageSize { get; set; } = 25;

    /// <summary>Returns a row's unique id. Set it if the rows have inputs or dialogs.</summary>
    [Parameter]
    public Func<T, object>? RowKey { get; set; }

    /// <summary>Returns the rows below a row. They stay on its page, and are exported in its place.</summary>
    [Parameter]
    public Func<T, IReadOnlyList<T>> Children { get; set; } = _ => [];

    /// <summary>Selects the row to highlight.</summary>
    [Parameter]
    public Func<T, bool>? IsCurrent { get; set; }

    /// <summary>Keeps the order of its Items, and offers no export while all rows fit on one page.</summary>
    [Parameter]
    public bool Plain { get; set; }

    [Parameter]
    public string EmptyTitle { get; set; } = "Nothing to show";

    /// <summary>Says how the list gets its rows. It is not shown when a search finds none.</summary>
    [Parameter]
    public string? EmptyText { get; set; }

    /// <summary>The button that an empty table offers.</summary>
    [Parameter]
    public RenderFragment? EmptyAction { get; set; }

    protected override object? LoadKey => (From, For, Sort, PageNumber);

    [Inject]
    private Downloads Downloads { get; set; } = null!;

    [Inject]
    private ProductNames Names { get; set; } = null!;

    private string Prefix => Name is null ? "" : $"{Name}-";

    private string? Sort => Navigation.GetQuery($"{Prefix}sort") ?? DefaultSort;

    private string? Search =>
        From?.Path.Contains("search=", StringComparison.Ordinal) == true ? Navigation.GetQuery("search") : null;

    private int PageNumber =>
        int.TryParse(Navigation.GetQuery($"{Prefix}page"), out var number) ? Math.Clamp(number, 1, LastPage) : 1;

    private int LastPage => Items is null ? 1_000_000 : 1 + (Math.Max(0, Items.Count() - 1) / PageSize);

    private int Offset => (PageNumber - 1) * PageSize;

    public override void Dispose()
    {
        Navigation.LocationChanged -= OnNavigated;
        base.Dispose();
    }

    protected override void OnInitialized()
    {
        _path = new Uri(Navigation.Uri).AbsolutePath;
        Navigation.LocationChanged += OnNavigated;
    }

    protected override async Task LoadAsync(CancellationToken cancellation)
    {
        if (From is null && Load is null)
        {
            return;
        }

        var page = await ReadAsync(Offset, PageSize, cancellation);
        cancellation.ThrowIfCancellationRequested();
        _page = page;
        if (page.Items.Count == 0 && PageNumber > 1)
        {
            Navigation.NavigateTo(GetPageAddress(1), replace: true);
        }
    }

    private void OnNavigated(object? sender, LocationChangedEventArgs change)
    {
        if (new Uri(change.Location).AbsolutePath == _path)
        {
            RunAndRender(OnParametersSetAsync);
            StateHasChanged();
        }
    }

    private ListPage<T>? GetPage() => Items is null ? _page : Slice(Offset, PageSize);

    private Task<ListPage<T>> ReadAsync(int offset, int limit, CancellationToken cancellation) =>
        Load?.Invoke(new TableRequest(Sort, offset, limit), cancellation)
        ?? From?.With("sort", Sort).GetPageAsync<T>(offset, limit, Property, cancellation)
        ?? Task.FromResult(Slice(offset, limit));

    private ListPage<T> Slice(int offset, int limit)
    {
        var sorted = _columns.Find(column => GetDirection(column) is not null) is { Value: { } value }
            ? new SortFields<Func<T, object?>>((Sort!.TrimStart('-'), value)).Apply(Items!, Sort).ToArray()
            : [.. Items!];
        return new ListPage<T>([.. sorted.Skip(offset).Take(limit)], sorted.Length);
    }

    private string? GetSortField(Column<T> column) =>
        column.Sort ?? (Items is null || Plain || column.Value is null ? null : ToSlug(column.Title));

    private string? GetDirection(Column<T> column) =>
        Sort is null || Sort.TrimStart('-') != GetSortField(column) ? null
        : Sort.StartsWith('-') ? "descending"
        : "ascending";

    private string GetSortAddress(Column<T> column)
    {
        var isDescending = GetDirection(column) is { } direction
            ? direction == "ascending"
            : column.Kind is ColumnKind.Number or ColumnKind.Money or ColumnKind.Percent;
        return Navigation.GetUriWithQueryParameters(new Dictionary<string, object?>
        {
            [$"{Prefix}sort"] = (isDescending ? "-" : "") + GetSortField(column),
            [$"{Prefix}page"] = null,
        });
    }

    private string GetPageAddress(int number) =>
        Navigation.GetUriWithQueryParameter($"{Prefix}page", number > 1 ? number : (int?)null);

    private string Describe(ListPage<T> page) => page.Total <= PageSize
        ? ""
        : $"{Format.Count(Offset + 1)}–{Format.Count(Offset + page.Items.Count)} of {Format.Count(page.Total)}";

    private string GetText(Column<T> column, T row) => (column.Kind, column.Value?.Invoke(row)) switch
    {
        (ColumnKind.Money, { } minor) => Format.Money(ToDouble(minor)),
        (ColumnKind.Percent, { } share) => Format.Percent(ToDouble(share), 1),
        (_, var value) => Format.Any(value),
    };

    private async Task<List<T>> ReadAllAsync()
    {
        var rows = new List<T>();
        ListPage<T> page;
        do
        {
            page = await ReadAsync(rows.Count, ExportPageSize, CancellationToken.None);
            rows.AddRange(page.Total <= MaxExportRows ? page.Items : throw new ApiException(
                HttpStatusCode.BadRequest,
                $"An export can have {Format.Count(MaxExportRows)} rows. Use a filter to select fewer."));
        }
        while (page.Items.Count > 0 && rows.Count < page.Total);

        return rows;
    }

    private async Task ExportAsync()
    {
        var listed = await (ExportFrom?.With("sort", Sort).GetAsync<List<T>>() ?? ReadAllAsync());
        var rows = listed.SelectMany(row => Children(row).DefaultIfEmpty(row)).ToList();
        var columns = _columns.Where(column => column.Value is not null).ToArray();
        var names = await Names.GetAsync(columns
            .Where(column => column.Kind == ColumnKind.Product)
            .SelectMany(column => rows.Select(column.Value!).OfType<string>()));
        var file = CsvFile.Create(ToSlug(Title), rows, [.. columns.SelectMany(column => ToCsv(column, names))]);
        await Downloads.SaveAsync(file.FileDownloadName!, file.FileContents.ToArray());
    }

    private (string, Func<T, object?>)[] ToCsv(Column<T> column, IReadOnlyDictionary<string, string> names)
    {
        var (title, value) = (column.Title, column.Value!);
        return column.Kind switch
        {
            ColumnKind.Product =>
            [
                ($"{title} id", value),
                (title, row => value(row) is string id ? names.GetValueOrDefault(id) : null),
            ],
            ColumnKind.Money =>
            [
                ($"{title} ({Format.Currency})",
                    row => value(row) is { } minor ? Format.ToMajor(ToDouble(minor)) : null),
            ],
            _ =>
            [
                (title, row => value(row) switch
                {
                    DateTimeOffset at => Format.Time(at, "yyyy-MM-dd HH:mm:ss"),
                    DateOnly day => day.ToString("O", CultureInfo.InvariantCulture),
                    TimeSpan duration => Format.Duration(duration),
                    Enum name => name.ToString(),
                    var other => other,
                }),
            ],
        };
    }

    private static double ToDouble(object number) => Convert.ToDouble(number, CultureInfo.InvariantCulture);

    private static string ToSlug(string title) => title.ToLowerInvariant().Replace(' ', '-');
}

/// <summary>The rows that a table needs.</summary>
public sealed record TableRequest(string? Sort, int Offset, int Limit);
