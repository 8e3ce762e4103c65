using System.Security.Cryptography;
using System.Text;

namespace Ecom.Cli.Simulator.Fashion;

/// <summary>A customer of the fashion shop, or a passer-by who comes once and has no id.</summary>
internal sealed class Visitor(Customer customer, RandomStream random)
{
    public Customer Customer => customer;

    /// <summary>Decides when the visitor comes. Visits have their own streams, so incidents do not move them.</summary>
    public RandomStream Random => random;

    public string Size { get; } = Assortment.DrawSize(random);

    public bool LikesNewsletters { get; } = customer.PendingTraits?.MarketingConsent ?? false;

    /// <summary>The number of orders that the visitor will still place as a guest.</summary>
    public int GuestOrders { get; set; }

    public string? GuestId { get; private set; }

    public Refill? Refill { get; set; }

    /// <summary>The id under which the shop knows the visitor, if it does.</summary>
    public string? KnownId => customer.RegisteredAt is null ? GuestId : customer.Id;

    public bool IsActive(DateTimeOffset at) => customer.ActiveFrom <= at && !(customer.ChurnedAt <= at);

    /// <summary>Identifies a buyer: a guest by an id derived from the e-mail address, or else by the account.</summary>
    public void Identify(Session session, EventLog log)
    {
        if (customer.Id is null || session.Visit.CustomerId is not null)
        {
            return;
        }

        if (GuestOrders > 0)
        {
            GuestOrders--;
            var hash = SHA256.HashData(Encoding.UTF8.GetBytes(customer.Email));
            session.Visit.CustomerId = GuestId = $"email-{Convert.ToHexStringLower(hash)[..32]}";
            log.Identify(session.Visit, session.Clock, customer, createdAt: null);
        }
        else
        {
            session.Visit.CustomerId = customer.Id;
            customer.RegisteredAt ??= session.Clock;
            log.Identify(session.Visit, session.Clock, customer, customer.RegisteredAt, customer.PendingTraits);
            customer.PendingTraits = null;
        }

        session.Wait(2, 15);
    }

    public CustomerTruth ToTruth() => new()
    {
        GuestId = GuestId,
        RegisteredAt = customer.RegisteredAt,
        ChurnedAt = customer.ChurnedAt,
        Refill = Refill,
    };
}
