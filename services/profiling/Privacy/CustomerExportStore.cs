using Ecom.Profiling.Events;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Profiling.Privacy;

/// <summary>Reads the data stored about a customer besides the profile, for an export.</summary>
internal sealed class CustomerExportStore(NpgsqlDataSource database)
{
    public Task<List<ExportedCampaign>> ReadCampaignsAsync(string customerId, CancellationToken cancellation)
    {
        const string Sql = """
            select campaign_id, name, send_at, is_control from campaign_members join campaigns using (campaign_id)
            where customer_id = @customerId order by send_at
            """;

        return database.QueryAsync<ExportedCampaign>(Sql, new { customerId }, cancellation);
    }

    public Task<List<ExportedProduct>> ReadProductsAsync(string customerId, CancellationToken cancellation)
    {
        const string Sql = $"""
            select product_id, name
            from ({ActivityQuery.Owners}) owners cross join lateral ({ActivityQuery.Products}) own
            left join products using (product_id)
            group by product_id, name order by sum(weight) desc, product_id
            """;

        return database.QueryAsync<ExportedProduct>(Sql, new { Ids = new[] { customerId } }, cancellation);
    }

    public Task<List<ExportedReplenishment>> ReadReplenishmentsAsync(
        string customerId, CancellationToken cancellation) => database.QueryAsync<ExportedReplenishment>(
            "select product_id, due_on from replenishments where customer_id = @customerId order by 2, 1",
            new { customerId },
            cancellation);
}

/// <summary>The day on which a customer is expected to need a product again.</summary>
internal sealed record ExportedReplenishment(string ProductId, DateOnly DueOn);

/// <summary>A campaign that includes a customer.</summary>
internal sealed record ExportedCampaign
{
    public required Guid CampaignId { get; init; }

    public required string Name { get; init; }

    public required DateTimeOffset SendAt { get; init; }

    /// <summary>Whether the customer is in the campaign's control group.</summary>
    public required bool IsControl { get; init; }
}

/// <summary>A product that a customer interacted with.</summary>
internal sealed record ExportedProduct
{
    public required string ProductId { get; init; }

    /// <summary>The product name, or null if it is unknown.</summary>
    public required string? Name { get; init; }
}
