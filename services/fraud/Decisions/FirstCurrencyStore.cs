using Ecom.Api.Ingestion;
using Ecom.Shops;
using Ecom.Shops.Tables;
using Ecom.Storage.Postgres;
using Ecom.Storage.Settings;
using Npgsql;

namespace Ecom.Fraud.Decisions;

/// <summary>Converts the amounts of payments and alerts from the default currency to the shop's first choice.</summary>
internal sealed class FirstCurrencyStore(NpgsqlDataSource database, Shop shop, TimeProvider clock)
{
    // This document is "true" from a start without a chosen currency until the payments have been converted.
    private const string IsPending = "currency-pending";
    private const int BatchSize = 2_000;

    // A payment in the default currency named none, unless the shop has a rate for it.
    private const string Convert = """
        with batch as (select payment_id from decisions where payment_id > @after order by payment_id limit @BatchSize),
        paid as (
            update decisions d
            set base_currency = @BaseCurrency,
                base_amount = coalesce(round(amount * rate), round(base_amount * @scale)),
                amount = case when is_assumed then round(amount * @scale) else amount end,
                currency = case when is_assumed then @BaseCurrency else currency end
            from (
                select payment_id, base_amount as before, rate,
                    rate is null and currency = @DefaultCurrency as is_assumed
                from batch join decisions using (payment_id)
                left join unnest(@codes, @rates) as known (currency, rate) using (currency)) as own
            where d.payment_id = own.payment_id and base_currency = @DefaultCurrency
            returning d.payment_id, coalesce(base_amount / nullif(own.before, 0)::numeric, @scale) as factor),
        flagged as (
            update alert_payments f
            set base_amount = round(base_amount * factor), expected_loss = round(expected_loss * factor)
            from paid where f.payment_id = paid.payment_id),
        raised as (
            update alerts a
            set base_currency = @BaseCurrency, base_amount = round(base_amount * factor),
                expected_loss = round(expected_loss * factor)
            from paid where a.payment_id = paid.payment_id)
        select max(payment_id) from batch
        """;

    public async Task CorrectAsync(CancellationToken cancellation)
    {
        await using var connection = await database.OpenConnectionAsync(cancellation);
        var isPending = await SettingsStore.ReadAsync(connection, IsPending, cancellation) == "true";
        var isChosen = shop.Description.IsCurrencyChosen;
        if (isPending != isChosen)
        {
            return;
        }

        var codes = shop.Description.Rates.Select(one => one.Currency.ToUpperInvariant()).Union([shop.BaseCurrency])
            .ToArray();
        var rates = Array.ConvertAll(codes, code => shop.FindMinorRate(code, clock.GetUtcNow()));
        var scale = Math.Pow(
            10, shop.MinorDigits - Currencies.MinorDigits(ShopDescription.DefaultCurrency) ?? 0).ToDecimal();
        for (var after = shop.BaseCurrency == ShopDescription.DefaultCurrency ? null : ""; after is not null;)
        {
            after = await connection.ExecuteScalarAsync<string>(
                Convert,
                new { after, BatchSize, shop.BaseCurrency, ShopDescription.DefaultCurrency, codes, rates, scale },
                cancellation);
        }

        await SettingsStore.WriteAsync(connection, IsPending, isChosen ? "false" : "true", cancellation);
    }
}
