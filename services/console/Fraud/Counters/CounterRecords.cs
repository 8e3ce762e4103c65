namespace Ecom.Console.Fraud.Counters;

internal sealed record ShopCounter(string Name, string Feature, string Description, string State);

internal sealed record ShopFields(ShopField[] Fields, ReceivedField[] Received, string[] Identifiers)
{
    /// <summary>The defined fields, followed by those that payments carry without a definition.</summary>
    public IEnumerable<ShopField> All =>
        Fields.UnionBy(Received.Select(one => new ShopField(one.Name, null, null, null)), one => one.Name);

    public ReceivedField? Find(ShopField own) => Array.Find(Received, one => one.Name == own.Name);
}

internal sealed record ShopField(string Name, string? Type, string? Feature, string? Description);

internal sealed record ReceivedField(string Name, int Payments, int WrongType, string Example);

internal sealed record CounterPreview(
    DateTimeOffset From,
    bool Complete,
    int Payments,
    int WithValue,
    double? Median,
    double? Percentile99,
    CounterExample[] Highest);

internal sealed record CounterExample(string PaymentId, DateTimeOffset AttemptedAt, double Value);
