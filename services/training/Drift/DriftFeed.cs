using Ecom.Recommendation.Products;
using Ecom.Training.Data;
using Ecom.Training.Products;

namespace Ecom.Training.Drift;

/// <summary>Reads the events that a model depends on from the feature store.</summary>
internal sealed class DriftFeed(HttpClient featureStore, IReadOnlyList<CatalogueProduct> catalogue)
{
    /// <summary>The model name of the forecasts, which the forecasting service fits.</summary>
    public const string Demand = "demand";

    /// <summary>The category of products that are not in the catalogue.</summary>
    public const string UnknownCategory = "unknown products";

    private readonly ProductGroups _groups = new(catalogue);

    private readonly Dictionary<string, CatalogueProduct> _products = catalogue
        .Select(product => (Id: product.ProductId, Product: product))
        .Concat(catalogue.Select(product => (Id: product.GroupId ?? product.ProductId, Product: product)))
        .DistinctBy(one => one.Id)
        .ToDictionary();

    public IAsyncEnumerable<DriftEvent> ReadAsync(
        string model, DateTimeOffset from, DateTimeOffset to, CancellationToken cancellation)
    {
        return model switch
        {
            "recommendation" => Read<InteractionLine>(DataFeed.Interactions).Select(line => Describe(line)),
            "ratings" => Read<RatingLine>(DataFeed.Ratings).Select(line =>
                Describe(line.At, line.Visitor, line.ProductId) with { Rating = line.Rating }),
            Demand => Read<OrderLine>(DataFeed.Orders).SelectMany(order => order.Lines.Select(line =>
                Describe(order.At, order.Visitor, line.ProductId) with
                {
                    Quantity = line.Quantity,
                    Price = line.Amount / Math.Max(1, line.Quantity),
                })),
            _ => Read<OrderLine>(DataFeed.Orders).Where(order => order.CustomerId is not null).Select(order =>
                new DriftEvent(order.At, order.Visitor) { OrderValue = order.Amount, BasketSize = order.Lines.Count }),
        };

        IAsyncEnumerable<T> Read<T>(DataFeed feed)
            where T : class => new DataSource(featureStore, feed.Between(from, to)).ReadAsync<T>(cancellation);
    }

    public DriftEvent Describe(InteractionLine line) =>
        Describe(line.At, line.Visitor, line.ProductId) with { Kind = EventKind.Normalise(line.Kind) };

    private DriftEvent Describe(DateTimeOffset at, string visitor, string productId)
    {
        var product = _products.GetValueOrDefault(productId);
        return new DriftEvent(at, visitor)
        {
            Product = _groups.GetGroup(productId),
            Category = _products.Count == 0 ? null : product is null ? UnknownCategory : product.Category,
            Price = product?.Price,
        };
    }
}
