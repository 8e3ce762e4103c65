using Ecom.Contracts;
using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Catalogue;
using Ecom.Contracts.Customers;
using Ecom.Contracts.Orders;
using Ecom.Contracts.Payments;
using Ecom.Ledger;

namespace Ecom.Features;

/// <summary>Converts contract messages to engine events. This is the only place that maps their fields.</summary>
/// <remarks>Bot events produce no engine events, so they are excluded from training and counts.</remarks>
public static class ShopEvents
{
    private const string WishRemoved = "Product Removed from Wishlist";
    private static readonly Source _noSource = new();

    /// <summary>The kinds of events that a change of an order can replace.</summary>
    public static IReadOnlyList<ShopEventKind> OrderKinds { get; } =
    [
        ShopEventKind.OrderPlaced, ShopEventKind.ProductBought, ShopEventKind.OrderCancelled,
        ShopEventKind.OrderRefunded, ShopEventKind.ProductReturned,
    ];

    /// <summary>Converts a message's interactions in order, skipping those of bots.</summary>
    public static IReadOnlyList<ShopEvent> From(InteractionsRecorded message)
    {
        ArgumentNullException.ThrowIfNull(message);
        return [.. message.Interactions.SelectMany(From)];
    }

    /// <summary>Converts an interaction to one event, or to none for a bot.</summary>
    public static IReadOnlyList<ShopEvent> From(Interaction interaction)
    {
        ArgumentNullException.ThrowIfNull(interaction);
        var source = interaction.Source;
        return source.IsBot
            ? []
            : [
                Create(ToEventKind(interaction.Kind), interaction.EventId, interaction.OccurredAt, source) with
                {
                    Customer = interaction.CustomerId,
                    Anonymous = interaction.AnonymousId,
                    Product = interaction.ProductId,
                    Category = interaction.Category,
                    Quantity = interaction.ProductId is null ? null : interaction.Quantity,
                    Amount = interaction.Price?.BaseAmount,
                    Rating = interaction.Rating is { } rating ? (long)Math.Round(rating * 100) : null,
                    Backfill = interaction.Backfill,
                },
            ];
    }

    /// <summary>Converts a message's custom events in order, skipping those of bots.</summary>
    public static IReadOnlyList<ShopEvent> From(CustomEventsRecorded message)
    {
        ArgumentNullException.ThrowIfNull(message);
        return [.. message.Events.Where(custom => !custom.Source.IsBot).Select(From)];
    }

    /// <summary>Converts an order to one event followed by one per line.</summary>
    public static IReadOnlyList<ShopEvent> From(OrderPlaced message)
    {
        ArgumentNullException.ThrowIfNull(message);
        if (message.Source.IsBot)
        {
            return [];
        }

        var header = Create(ShopEventKind.OrderPlaced, message.EventId, message.PlacedAt, message.Source) with
        {
            Customer = message.CustomerId,
            Anonymous = message.AnonymousId,
            Reference = message.OrderId,
            ShippingCountry = message.Country,
            Amount = message.Total.BaseAmount,
            Quantity = message.Lines.Sum(line => (long)line.Quantity),
            Coupon = message.Coupons.Count == 0 ? null : string.Join(',', message.Coupons),
            Backfill = message.Backfill,
        };
        return [header, .. Lines(header, ShopEventKind.ProductBought, message.Lines)];
    }

    /// <summary>Converts an order with its cancellation and refunds.</summary>
    public static IReadOnlyList<ShopEvent> From(OrderState state)
    {
        ArgumentNullException.ThrowIfNull(state);
        return
        [
            .. state.Order is null ? [] : From(state.Order),
            .. state.Cancellation is null ? [] : From(state.Cancellation),
            .. state.Refunds.SelectMany(From),
        ];
    }

    /// <summary>Converts a change to events that take back the previous state and add the new one.</summary>
    public static IReadOnlyList<ShopEvent> From(OrderChanged message)
    {
        ArgumentNullException.ThrowIfNull(message);
        var (previous, current) = (From(message.Previous), From(message.Current));
        return [.. previous.Except(current).Select(one => one with { TakesBack = true }), .. current.Except(previous)];
    }

    /// <summary>Converts a cancellation to one event.</summary>
    public static IReadOnlyList<ShopEvent> From(OrderCancelled message)
    {
        ArgumentNullException.ThrowIfNull(message);
        return
        [
            Create(ShopEventKind.OrderCancelled, message.EventId, message.CancelledAt, _noSource) with
            {
                Customer = message.CustomerId,
                Reference = message.OrderId,
                Backfill = message.Backfill,
            },
        ];
    }

    /// <summary>Converts a refund to one event followed by one per line. Amounts and units are positive.</summary>
    public static IReadOnlyList<ShopEvent> From(OrderRefunded message)
    {
        ArgumentNullException.ThrowIfNull(message);
        var header = Create(ShopEventKind.OrderRefunded, message.EventId, message.RefundedAt, _noSource) with
        {
            Customer = message.CustomerId,
            Anonymous = message.AnonymousId,
            Reference = message.RefundId,
            Order = message.OrderId,
            Amount = message.Total.BaseAmount,
            Quantity = message.Lines.Sum(line => (long)line.Quantity),
            Backfill = message.Backfill,
        };
        return [header, .. Lines(header, ShopEventKind.ProductReturned, message.Lines)];
    }

    /// <summary>
    /// Converts a payment attempt to one event followed by one per line of goods, or to none for a bot.
    /// </summary>
    public static IReadOnlyList<ShopEvent> From(PaymentAttempted message)
    {
        ArgumentNullException.ThrowIfNull(message);
        if (message.Source.IsBot)
        {
            return [];
        }

        var header = Payment(message);
        return [header, .. Lines(header, ShopEventKind.ProductPaidFor, message.Goods)];
    }

    /// <summary>Converts a dispute to an event that has the entities of the disputed payment.</summary>
    /// <param name="dispute">The dispute. The label applies from its time.</param>
    /// <param name="payment">The engine event of the disputed payment.</param>
    public static IReadOnlyList<ShopEvent> From(PaymentDisputed dispute, ShopEvent payment)
    {
        ArgumentNullException.ThrowIfNull(dispute);
        ArgumentNullException.ThrowIfNull(payment);
        return
        [
            payment with
            {
                Kind = ShopEventKind.PaymentDisputed,
                Id = dispute.EventId,
                AtMs = dispute.DisputedAt.ToUnixTimeMilliseconds(),
                Reference = dispute.PaymentId,
                Backfill = dispute.Backfill,
            },
        ];
    }

    /// <summary>
    /// Converts an identification, which links the anonymous id to the customer. Bots are included, because the link is
    /// a fact about ids.
    /// </summary>
    public static IReadOnlyList<ShopEvent> From(CustomerIdentified message)
    {
        ArgumentNullException.ThrowIfNull(message);
        return message.MergedId is not null ? [] :
        [
            Create(ShopEventKind.CustomerIdentified, message.EventId, message.IdentifiedAt, message.Source) with
            {
                Customer = message.CustomerId,
                Anonymous = message.AnonymousId,
                Email = message.EmailHash,
                EmailDomain = message.EmailDomain,
                BillingCountry = message.Country,
                Backfill = message.Backfill,
            },
        ];
    }

    /// <summary>Converts a product change, with the list price as amount and the stock as quantity.</summary>
    public static IReadOnlyList<ShopEvent> From(ProductChanged message)
    {
        ArgumentNullException.ThrowIfNull(message);
        return
        [
            Create(ShopEventKind.ProductChanged, message.EventId, message.ChangedAt, _noSource) with
            {
                Product = message.ProductId,
                Category = message.Category,
                Amount = message.Price?.BaseAmount,
                Cost = message.Cost?.BaseAmount,
                Quantity = message.Stock,
                Backfill = message.Backfill,
            },
        ];
    }

    private static ShopEvent From(CustomEvent custom)
    {
        var isUnwish = custom.Name == WishRemoved;
        return Create(
            isUnwish ? ShopEventKind.ProductUnwished : ShopEventKind.CustomEvent,
            custom.EventId,
            custom.OccurredAt,
            custom.Source) with
        {
            Customer = custom.CustomerId,
            Anonymous = custom.AnonymousId,
            Product = custom.ProductId,
            Name = custom.Name,
            Backfill = custom.Backfill,
        };
    }

    private static ShopEvent Payment(PaymentAttempted message) =>
        Create(ShopEventKind.PaymentAttempted, message.EventId, message.AttemptedAt, message.Source) with
        {
            Customer = message.CustomerId,
            Anonymous = message.AnonymousId,
            Reference = message.PaymentId,
            Amount = message.Amount.BaseAmount,
            Card = message.CardHash,
            CardCountry = message.CardCountry,
            BillingCountry = message.BillingCountry,
            ShippingCountry = message.ShippingCountry,
            Email = message.EmailHash,
            EmailDomain = message.EmailDomain,
            BillingAddress = message.BillingAddressHash,
            ShippingAddress = message.ShippingAddressHash,
            Terminal = message.TerminalId,
            CardBin = message.CardBin,
            CardFunding = message.CardFunding,
            AddressCheck = message.AddressCheck,
            CodeCheck = message.CodeCheck,
            Authentication = message.Authentication,
            GiftCards = message.GiftCards?.BaseAmount,
            Quantity = message.Goods.Count == 0 ? null : message.Goods.Sum(line => (long)line.Quantity),
            Succeeded = message.Succeeded,
            Backfill = message.Backfill,
        };

    private static IEnumerable<ShopEvent> Lines(
        ShopEvent header, ShopEventKind kind, IReadOnlyList<OrderLine> lines) =>
        lines.Select((line, index) => header with
        {
            Kind = kind,
            Line = index + 1,
            Product = line.ProductId,
            Amount = line.GetBaseAmount(),
            ListAmount = line.ListPrice?.BaseAmount * line.Quantity,
            Cost = line.Cost?.BaseAmount * line.Quantity,
            Coupon = line.Coupon,
            Quantity = line.Quantity,
        });

    private static ShopEvent Create(ShopEventKind kind, Guid id, DateTimeOffset at, Source source) => new()
    {
        Kind = kind,
        Id = id,
        AtMs = at.ToUnixTimeMilliseconds(),
        Session = source.SessionId,
        Device = source.DeviceId,
        Ip = source.IpHash,
        IpNetwork = source.IpNetworkHash,
        IpCountry = source.IpCountry,
    };

    private static ShopEventKind ToEventKind(InteractionKind kind) => kind switch
    {
        InteractionKind.ProductViewed => ShopEventKind.ProductViewed,
        InteractionKind.ProductClicked => ShopEventKind.ProductClicked,
        InteractionKind.ProductAdded => ShopEventKind.ProductAdded,
        InteractionKind.ProductRemoved => ShopEventKind.ProductRemoved,
        InteractionKind.ProductWished => ShopEventKind.ProductWished,
        InteractionKind.ProductReviewed => ShopEventKind.ProductReviewed,
        InteractionKind.PageViewed => ShopEventKind.PageViewed,
        InteractionKind.Searched => ShopEventKind.Searched,
        InteractionKind.ListViewed => ShopEventKind.ListViewed,
        InteractionKind.CartViewed => ShopEventKind.CartViewed,
        InteractionKind.CheckoutStarted => ShopEventKind.CheckoutStarted,
        InteractionKind.RecommendationShown => ShopEventKind.RecommendationShown,
        InteractionKind.RecommendationClicked => ShopEventKind.RecommendationClicked,
        _ => throw new ArgumentOutOfRangeException(nameof(kind)),
    };
}
