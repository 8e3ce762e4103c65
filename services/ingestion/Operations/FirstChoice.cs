using Ecom.Contracts;
using Ecom.Contracts.Orders;
using Ecom.Ingestion.Cleaning;
using Ecom.Ingestion.Envelopes;
using Ecom.Ingestion.Orders;
using Ecom.Ingestion.Products;
using Ecom.Ledger;
using Ecom.Shops;
using Ecom.Shops.Tables;

namespace Ecom.Ingestion.Operations;

/// <summary>Gives an order or product the currency and tax that the shop chose only after it had arrived.</summary>
internal sealed class FirstChoice(ShopOptions shop, MoneyConverter money)
{
    private readonly decimal _scale = Math.Pow(
        10, Currencies.MinorDigits(shop.BaseCurrency) - Currencies.MinorDigits(ShopDescription.DefaultCurrency) ?? 0)
        .ToDecimal();

    /// <summary>Returns a currency of the order that cannot be converted, or null.</summary>
    public string? FindMissingRate(OrderHistory history) => history.Refunds
        .Select(one => (one.Refund.Total.Currency, At: one.Refund.RefundedAt))
        .Concat(history.Order is { } order ? [(order.Total.Currency, order.PlacedAt)] : [])
        .FirstOrDefault(one => money.Rate(Rename(one.Item1, history.DefaultCurrency), one.Item2) is null).Item1;

    public string? FindMissingRate(ProductRow product) => new[] { product.PriceCurrency, product.CostCurrency }
        .FirstOrDefault(code => code is not null
            && money.Rate(Rename(code, product.DefaultCurrency), DateTimeOffset.MaxValue) is null);

    public void Correct(OrderHistory history)
    {
        history.Order = history.Order is { } order ? order with { TaxSettings = Complete(order.TaxSettings) } : null;
        history.Refunds = !history.IsCreditNote() ? history.Refunds : history.Refunds.ConvertAll(
            note => note with { Refund = note.Refund with { TaxSettings = Complete(note.Refund.TaxSettings) } });
        if (shop.IsCurrencyChosen && history.DefaultCurrency is { } use && FindMissingRate(history) is null)
        {
            CorrectCurrency(history, use);
        }
    }

    public ProductRow Correct(ProductRow product)
    {
        var use = product.DefaultCurrency;
        long? Get(long? minor, string? code) => minor is { } amount && IsAssumed(code, use) ? Scale(amount) : minor;
        return product with
        {
            PriceMinor = Get(product.PriceMinor, product.PriceCurrency),
            DisplayPriceMinor = Get(product.DisplayPriceMinor, product.PriceCurrency),
            CostMinor = Get(product.CostMinor, product.CostCurrency),
            PriceCurrency = product.PriceCurrency is { } price ? Rename(price, use) : null,
            CostCurrency = product.CostCurrency is { } cost ? Rename(cost, use) : null,
            DefaultCurrency = null,
        };
    }

    private static bool IsAssumed(string? code, DefaultCurrency? use) =>
        use == DefaultCurrency.Assumed && code == ShopDescription.DefaultCurrency;

    private string Rename(string code, DefaultCurrency? use) => IsAssumed(code, use) ? shop.BaseCurrency : code;

    private long Scale(long minor) => Shares.Round(minor * _scale);

    private TaxSettings? Complete(TaxSettings? known) => shop.PricesIncludeTax is { } isIncluded && known?.Rate is null
        ? new() { PricesIncludeTax = known?.PricesIncludeTax ?? isIncluded, Rate = shop.TaxRate }
        : known;

    private void CorrectCurrency(OrderHistory history, DefaultCurrency use)
    {
        if (history.Order is { } order)
        {
            var isAssumed = IsAssumed(order.Total.Currency, use);
            history.Order = Convert(order with { Lines = ScaleLines(order.Lines) }, order.PlacedAt);
            history.Ledger = isAssumed && history.Ledger is { } ledger ? Scale(ledger) : history.Ledger;
        }

        history.Edit = history.Edit is { } edit ? ConvertEdit(edit) : null;
        history.EarlierEdits = history.EarlierEdits.ConvertAll(ConvertEdit);
        history.EarlierVersions = history.EarlierVersions?.ConvertAll(ConvertEdit);
        history.Refunds = history.Refunds.ConvertAll(report => report with
        {
            Refund = ConvertRefund(report.Refund),
            Sent = report.Sent is { } sent ? ConvertRefund(sent) : null,
        });
        history.DefaultCurrency = null;

        OrderEdit ConvertEdit(OrderEdit one) =>
            Convert(one with { Lines = ScaleLines(one.Lines) }, history.Order?.PlacedAt ?? one.At);

        OrderRefunded ConvertRefund(OrderRefunded one) =>
            Convert(one with { Lines = ScaleLines(one.Lines) }, one.RefundedAt);

        OrderLine[] ScaleLines(IReadOnlyList<OrderLine> lines) =>
            [.. lines.Select(line => IsAssumed(line.UnitPrice.Currency, use) ? Scale(line) : line)];

        T Convert<T>(T message, DateTimeOffset at)
            where T : notnull => Amounts.Replace(message, amount => ConvertMoney(amount, at));

        Money ConvertMoney(Money amount, DateTimeOffset at) => amount.BaseCurrency == shop.BaseCurrency ? amount
            : IsAssumed(amount.Currency, use) ? money.ToMoney(Scale(amount.Amount), shop.BaseCurrency, 1)
            : money.Rate(amount.Currency, at) is { } rate ? money.ToMoney(amount.Amount, amount.Currency, rate)
            : amount;
    }

    // These parts of a line are plain minor units. The remainder takes what the price loses by rounding.
    private OrderLine Scale(OrderLine line) => line with
    {
        Remainder = Scale(line.GetAmount()) - (Scale(line.UnitPrice.Amount) * line.Quantity) is not 0 and var rest
            ? rest
            : null,
        Added = line.Added is not { Parts: { } parts } ? line.Added : line.Added with
        {
            Parts = [.. parts.Select(one => one with
            {
                Amount = Scale(one.Amount), Discount = Scale(one.Discount), Tax = Scale(one.Tax),
            })],
        },
    };

    private StatedLedger Scale(StatedLedger ledger) => ledger with
    {
        Total = Scale(ledger.Total),
        PaidBack = ledger.PaidBack is { } paid ? Scale(paid) : null,
        Entries = [.. ledger.Entries.Select(one => one with
        {
            Base = new() { Net = Scale(one.Base.Net), Tax = Scale(one.Base.Tax), Discount = Scale(one.Base.Discount) },
        })],
    };
}
