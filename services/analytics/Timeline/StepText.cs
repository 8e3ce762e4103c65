using Ecom.Shops.Tables;

namespace Ecom.Analytics.Timeline;

/// <summary>Puts facts into sentences.</summary>
/// <param name="currency">The base currency.</param>
/// <param name="names">The names of products by id.</param>
internal sealed class StepText(string currency, IReadOnlyDictionary<string, string> names)
{
    private const int MaxProducts = 3;

    /// <summary>Returns the steps of a visit's recommendations and of the visit itself, newest first.</summary>
    public static IEnumerable<TimelineStep> Describe(VisitFacts visit)
    {
        var device = visit.Device is "" ? "" : $" on {Words(visit.Device)}";
        var origin = visit is { Channel: "direct" or "", Campaign: "" }
            ? "directly"
            : $"from {Origin(visit.Channel, visit.Campaign)}";
        var details = Sentences(
        [
            visit.LandingPage is "" ? null : $"They landed on {visit.LandingPage}.",
            .. visit.Searches.Select(Describe).Distinct(),
            visit.Reached switch
            {
                "product" => "They viewed products.",
                "cart" => "They added products to the cart.",
                "checkout" => "They started the checkout.",
                _ => null,
            },
        ]);
        var text = $"The customer arrived {origin}{device}.";
        return visit.RecommendationIds.Reverse()
            .Select(id => new TimelineStep("recommendation", visit.StartedAt, "They clicked a recommendation.", [])
            {
                Recommendation = new RecommendationFacts { RecommendationId = id },
            })
            .Append(new("visit", visit.StartedAt, text, details) { Visit = visit });
    }

    public TimelineStep Describe(RecommendationFacts list, DateTimeOffset at)
    {
        var clicked = list.ProductIds is [] ? "a product" : Join([.. list.ProductIds.Select(Name)]);

        // Rankings and mailings record no version even if a model made them.
        var details = Sentences(
            list.ModelVersion is null ? null : $"The list came from model version {list.ModelVersion}.",
            list.Experiment is null ? null : $"They were in the arm “{list.Arm}” of the experiment {list.Experiment}.",
            list.Expired ? "The record of which product they clicked has expired." : null);
        return new("recommendation", at, $"They clicked {clicked} in the “{list.Placement}” recommendations.", details)
        {
            Recommendation = list,
        };
    }

    public TimelineStep Describe(SaleFacts sale)
    {
        var (total, goods) = (Money(sale.Total), sale.Lines is [] ? null : Join(sale.Lines));
        var (text, details) = sale.Kind switch
        {
            "order" => ($"Order {sale.OrderId} was placed for {total}.", Sentences(
                goods is null ? null : $"It contained {goods}.",
                sale.Coupon is "" ? null : $"The customer used the coupon {sale.Coupon}.",
                sale.Channel is "" ? null : $"It is attributed to {Origin(sale.Channel, sale.Campaign)}.")),
            "edit" => ($"An edit or exchange changed order {sale.OrderId} by {total}.", Sentences(
                goods is null ? null : $"It covered {goods}.")),
            "refund" => ($"{total} was refunded.", Sentences(goods is null ? null : $"The refund covered {goods}.")),
            _ => ($"Order {sale.OrderId} was cancelled.", Sentences(
                sale.Reason is null ? null : $"The reason was “{sale.Reason}”.",
                sale.Total == 0 ? null : $"This reversed {total} of sales.")),
        };
        return new(sale.Kind, sale.OccurredAt, text, details) { OrderId = sale.OrderId, Sale = sale };
    }

    public TimelineStep Describe(EditFacts edit)
    {
        var (before, after) = (edit.PreviousTotal.BaseAmount, edit.Total.BaseAmount);
        var total = before == after ? "" : $", and its total went from {Money(before)} to {Money(after)}";
        var details = edit.Lines.GroupBy(
            line => line.Quantity > 0 ? "added" : "removed", (verb, lines) => $"The edit {verb} {Join(lines)}.");
        return new("edit", edit.EditedAt, $"The order was edited{total}.", [.. details]) { Edit = edit };
    }

    public TimelineStep Describe(PaymentFacts payment)
    {
        var (amount, outcome) = (Money(payment.Amount), payment.Outcome);
        var (text, details) = payment.Kind switch
        {
            "payment" => ($"A payment of {amount} {DescribeDecision(payment)}.", Explain(payment)),
            "case" => ($"The payment was added to fraud case {payment.CaseNumber}.",
                Sentences(outcome is "open" or "investigating" ? "The case is still open." : "The case is closed.")),
            "verdict" => (outcome switch
            {
                "confirmed_fraud" => "The payment was confirmed as fraud.",
                "false_positive" => "The payment was confirmed as genuine.",
                "suspected" => "The review ended with a suspicion of fraud.",
                _ => "The review was inconclusive.",
            }, Sentences()),
            _ => ($"The payment of {amount} was disputed.",
                Sentences(outcome is null ? null : $"The reason was “{Words(outcome)}”.")),
        };
        var story = payment.OrderId ?? PaymentFacts.StoryPrefix + payment.PaymentId;
        return new(payment.Kind, payment.At, text, details) { OrderId = story, Payment = payment };
    }

    private static string Describe(SearchFacts search) => $"They searched for “{search.Term}”" + search.Results switch
    {
        null => ".",
        0 => " and found nothing.",
        1 => " and found 1 result.",
        var count => $" and found {count} results.",
    };

    private static string DescribeDecision(PaymentFacts payment) => payment.StepUp ? "was sent to 3-D Secure"
        : (payment.Imported ? "was imported, and would have been " : "was ")
            + payment.Decision switch { "Block" => "blocked", "Review" => "held for review", _ => "allowed" };

    private static string[] Explain(PaymentFacts payment) => Sentences(
    [
        (payment.ModelVersion is null ? "The rules" : $"The rules and model version {payment.ModelVersion}")
            + (payment.Calibrated
                ? string.Create(Locale.Current.Numbers, $" put its risk at {payment.Probability:0.#%}.")
                : $" rated its risk as {payment.RiskLevel ?? "unknown"}."),

        // The model's reasons overlap, so only the first, which is the strongest, joins those of the rules.
        .. payment.Reasons
            .DistinctBy(reason => reason.Code.StartsWith("model:", StringComparison.Ordinal) ? "" : reason.Text)
            .Select(reason => reason.Text),
        payment.Succeeded switch { true => "The bank accepted it.", false => "The bank declined it.", _ => null },
        payment is { Succeeded: true, Imported: false, Decision: "Block" or "Review" }
            ? "Ecom's decision is advice to your shop, and does not itself stop a payment or an order."
            : null,
    ]);

    private static string Origin(string channel, string campaign) =>
        $"the {Words(channel)} " + (campaign is "" ? "channel" : $"campaign “{campaign}”");

    private static string Words(string code) => code.Replace('_', ' ');

    private static string[] Sentences(params string?[] sentences) => [.. sentences.OfType<string>()];

    private static string Join(string[] products) => products switch
    {
        [var only] => only,
        { Length: <= MaxProducts + 1 } => $"{string.Join(", ", products[..^1])} and {products[^1]}",
        _ => $"{string.Join(", ", products[..MaxProducts])} and {products.Length - MaxProducts} other products",
    };

    private string Join(IEnumerable<ProductQuantity> lines) =>
        Join([.. lines.Select(line => $"{Math.Abs(line.Quantity)} × {Name(line.ProductId)}")]);

    private string Name(string productId) => names.GetValueOrDefault(productId, productId);

    private string Money(long minor) => Locale.Current.Money(minor, currency);
}
