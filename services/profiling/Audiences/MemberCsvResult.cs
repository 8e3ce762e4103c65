using Ecom.Contracts.Profiles;
using Ecom.Hosting.Http;

namespace Ecom.Profiling.Audiences;

/// <summary>Streams audience members as a CSV file for spreadsheets.</summary>
/// <param name="members">The members.</param>
/// <param name="content">What to include besides the profile.</param>
/// <param name="unit">The number of minor units in one unit of the amounts.</param>
internal sealed class MemberCsvResult(
    IAsyncEnumerable<AudienceMember> members, ExportContent content, decimal unit) : IResult
{
    private readonly (string Header, Func<AudienceMember, object?> Value)[] _columns =
    [
        ("customerId", member => member.CustomerId),
        ("enteredAt", member => member.EnteredAt),
        ("country", member => member.Country),
        ("region", member => member.Region),
        ("city", member => member.City),
        ("gender", member => member.Gender),
        ("birthYear", member => member.BirthYear),
        ("segment", member => member.Segment),
        ("orders", member => member.Orders),
        ("spent", member => member.Spent / unit),
        ("lastOrderAt", member => member.LastOrderAt),
        ("lastSeenAt", member => member.LastSeenAt),
    ];

    private static readonly (string Header, Func<AudienceMember, object?> Value)[] _contactColumns =
    [
        ("email", member => member.Contact?.Email),
        ("name", member => member.Contact?.Name),
        ("phone", member => member.Contact?.Phone),
        ("address", member => member.Contact?.Address),
        ("contactError", member => member.Contact?.Error),
    ];

    private static readonly (string Header, Func<AudienceMember, object?> Value)[] _productColumns =
    [
        ("productId", member => member.NextProduct?.ProductId),
        ("product", member => member.NextProduct?.Name),
        ("recommendationId", member => member.NextProduct?.RecommendationId),
    ];

    private readonly (string Header, Func<AudienceMember, object?> Value)[] _predictionColumns =
    [
        ("buysWithin30Days", member => member.Predictions?.BuysWithin30Days),
        ("buysWithin90Days", member => member.Predictions?.BuysWithin90Days),
        ("nextOrderAt", member => member.Predictions?.NextOrderAt),
        ("expectedSpend", member => member.Predictions?.ExpectedSpend / unit),
        ("atRisk", member => member.Predictions?.AtRisk / unit),
        ("lifetimeValue", member => member.Predictions?.LifetimeValue / unit),
        ("lifetimeValueLow", member => member.Predictions?.LifetimeValueLow / unit),
        ("lifetimeValueHigh", member => member.Predictions?.LifetimeValueHigh / unit),
        ("lifetimeMargin", member => member.Predictions?.LifetimeMargin / unit),
    ];

    /// <summary>The number of matched products that get columns.</summary>
    public int MatchedProducts { get; init; }

    /// <summary>The decimal places of their prices.</summary>
    public int MinorDigits { get; init; }

    public Task ExecuteAsync(HttpContext httpContext)
    {
        var columns = _columns.ToList();
        columns.InsertRange(1, content.Contacts ? _contactColumns : []);
        columns.AddRange(content.Predictions ? _predictionColumns : []);
        columns.AddRange(content.NextProduct ? _productColumns : []);
        foreach (var number in Enumerable.Range(1, content.Products))
        {
            columns.Add(($"product{number}Id", member => Find(member)?.ProductId));
            columns.Add(($"product{number}Name", member => Find(member)?.Name));
            columns.Add(($"product{number}Price", member => Find(member)?.Price));
            columns.Add(($"product{number}Url", member => Find(member)?.Url));
            columns.Add(($"product{number}ImageUrl", member => Find(member)?.ImageUrl));

            MailingProduct? Find(AudienceMember member) => member.Products?.ElementAtOrDefault(number - 1);
        }

        foreach (var number in Enumerable.Range(1, MatchedProducts))
        {
            columns.Add(($"matched{number}Id", member => Find(member)?.ProductId));
            columns.Add(($"matched{number}Name", member => Find(member)?.Name));
            columns.Add(($"matched{number}Price", member => MailingProduct.Format(Find(member)?.Price, MinorDigits)));
            columns.Add(($"matched{number}Url", member => Find(member)?.Url));
            columns.Add(($"matched{number}ImageUrl", member => Find(member)?.ImageUrl));
            columns.Add(($"matched{number}Quantity", member => Find(member)?.Quantity));

            MatchedProduct? Find(AudienceMember member) => member.MatchedProducts?.ElementAtOrDefault(number - 1);
        }

        return CsvFile.WriteAsync(httpContext, "audience", members, [.. columns]);
    }
}
