using System.Globalization;

namespace Ecom.Features;

/// <summary>A small payment, as the shop's state remembers it to recognise card testing by its amounts.</summary>
/// <param name="Amount">The amount in minor units of the base currency.</param>
/// <param name="Tag">The end of the hash of the mailbox or card, so that a buyer's retries count once.</param>
internal readonly record struct SmallAttempt(long Amount, string Tag)
{
    private const int TagLength = 2;

    /// <summary>Returns null if the payment is not small.</summary>
    public static SmallAttempt? From(ShopEvent payment) => payment.Amount <= payment.SmallAmount
        && (payment.Text(EventField.Mailbox) ?? payment.Card ?? payment.Text(EventField.Purchase)) is { } buyer
            ? new(payment.Amount.Value, string.Concat(buyer.Where(char.IsAsciiLetterOrDigit).TakeLast(TagLength)))
            : null;

    public static SmallAttempt Parse(string member)
    {
        var parts = member.Split('/');
        return new(long.Parse(parts[0], CultureInfo.InvariantCulture), parts[1]);
    }

    /// <summary>Returns whether two amounts differ by at most half of the lower one, plus a margin.</summary>
    public bool IsLike(SmallAttempt other, long margin) =>
        Math.Abs(Amount - other.Amount) <= (Math.Min(Amount, other.Amount) / 2) + margin;

    public override string ToString() => FormattableString.Invariant($"{Amount}/{Tag}");
}
