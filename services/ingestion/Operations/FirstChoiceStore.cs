using System.Runtime.CompilerServices;
using Ecom.Ingestion.Cleaning;
using Ecom.Ingestion.Envelopes;
using Ecom.Ingestion.Orders;
using Ecom.Ingestion.Products;
using Ecom.Shops;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Ingestion.Operations;

/// <summary>Goes through the orders and products that arrived before the shop chose its currency or tax.</summary>
internal sealed class FirstChoiceStore(
    NpgsqlDataSource database, CorrectionWriter corrections, OrderStore orders, MoneyConverter money)
{
    private const int BatchSize = 300;

    /// <summary>Returns a currency of theirs for which new settings have no rate, or null.</summary>
    public async Task<string?> FindMissingRateAsync(ShopOptions shop, CancellationToken cancellation)
    {
        var choice = new FirstChoice(shop, new MoneyConverter(shop.BaseCurrency, shop.Rates));
        await foreach (var ids in ListOrdersAsync(Unchosen.Currency, cancellation))
        {
            var histories = await orders.ReadAsync(ids, cancellation);
            if (histories.Values.Select(choice.FindMissingRate).FirstOrDefault(code => code is not null) is { } missing)
            {
                return missing;
            }
        }

        const string Sql = """
            select distinct price_currency, cost_currency, default_currency from products
            where default_currency is not null
            """;
        var kinds = await database.QueryAsync<(string? Price, string? Cost, short Use)>(Sql, null, cancellation);
        return kinds.Select(one => choice.FindMissingRate(new ProductRow
        {
            ProductId = "", Name = "", PriceCurrency = one.Price, CostCurrency = one.Cost,
            DefaultCurrency = (DefaultCurrency)one.Use,
        })).FirstOrDefault(code => code is not null);
    }

    /// <summary>Corrects them for what has been chosen. One that lacks a rate stays for a later run.</summary>
    public async Task CorrectAsync(ShopOptions shop, CancellationToken cancellation)
    {
        const string Products = """
            select product_id from products where default_currency is not null and product_id > @after
            order by product_id limit @BatchSize
            """;

        var choice = new FirstChoice(shop, money);
        if (shop.IsCurrencyChosen)
        {
            await WriteAsync(ListAsync(Products, 0, cancellation), CorrectProductsAsync);
        }

        await WriteAsync(ListOrdersAsync(~shop.GetUnchosen(), cancellation), CorrectOrdersAsync);

        async Task WriteAsync(
            IAsyncEnumerable<string[]> batches,
            Func<NpgsqlConnection, string[], ReadEvent, Task<List<ReadEvent>>> correct)
        {
            await foreach (var ids in batches)
            {
                await corrections.WriteAsync("ingestion", (to, cause) => correct(to, ids, cause), cancellation);
            }
        }

        async Task<List<ReadEvent>> CorrectProductsAsync(NpgsqlConnection connection, string[] ids, ReadEvent cause)
        {
            if (shop.BaseCurrency == ShopDescription.DefaultCurrency)
            {
                const string Confirm = "update products set default_currency = null where product_id = any(@ids)";
                await connection.ExecuteAsync(Confirm, new { ids }, cancellation);
                return [];
            }

            var products = (await ProductStore.LockAsync(connection, ids, cancellation)).Values
                .Where(one => one.DefaultCurrency is not null && choice.FindMissingRate(one) is null)
                .Select(choice.Correct);
            return await ProductStore.CorrectAsync(connection, products, cause, money, cancellation);
        }

        async Task<List<ReadEvent>> CorrectOrdersAsync(NpgsqlConnection connection, string[] ids, ReadEvent cause)
        {
            var histories = await OrderStore.LockAsync(connection, ids, cancellation);
            histories.Values.ToList().ForEach(choice.Correct);
            return await CorrectionWriter.SaveAsync(connection, histories, cause, cancellation);
        }
    }

    // Each combination of settings is a range of the index.
    private IAsyncEnumerable<string[]> ListOrdersAsync(Unchosen any, CancellationToken cancellation)
    {
        const string Sql = """
            select order_id from orders where unchosen > 0 and unchosen = @unchosen and order_id > @after
            order by order_id limit @BatchSize
            """;
        const Unchosen All = Unchosen.Currency | Unchosen.TaxInclusion | Unchosen.TaxRate;
        return Enumerable.Range(1, (int)All).Where(settings => (settings & (int)any) != 0).ToAsyncEnumerable()
            .SelectMany(settings => ListAsync(Sql, (short)settings, cancellation));
    }

    private async IAsyncEnumerable<string[]> ListAsync(
        string sql, short unchosen, [EnumeratorCancellation] CancellationToken cancellation)
    {
        var after = "";
        while (await database.QueryAsync<string>(sql, new { unchosen, after, BatchSize }, cancellation) is [_, ..] ids)
        {
            after = ids[^1];
            yield return [.. ids];
        }
    }
}
