namespace Ecom.Cli.Simulator;

/// <summary>A person with tastes, devices and cards. Anonymous visitors have no id.</summary>
internal sealed class Customer
{
    public required string? Id { get; init; }

    public required CustomerKind Kind { get; init; }

    public required string Email { get; set; }

    /// <summary>The full name; null if the shop does not ask for contact details.</summary>
    public string? Name { get; set; }

    public required string Country { get; init; }

    public required IReadOnlyList<Device> Devices { get; set; }

    public required IReadOnlyList<Card> Cards { get; set; }

    /// <summary>A key that people at one address share; null for someone who lives alone.</summary>
    public string? Household { get; set; }

    /// <summary>Favourite categories; repeated entries weigh more.</summary>
    public required IReadOnlyList<int> Favourites { get; init; }

    public required string? FavouriteBrand { get; init; }

    /// <summary>The mean visits per day, before seasonality.</summary>
    public required double VisitsPerDay { get; init; }

    public required DateTimeOffset ActiveFrom { get; set; }

    /// <summary>When the customer churns; null if they never do.</summary>
    public DateTimeOffset? ChurnedAt { get; set; }

    /// <summary>Set by the first registration.</summary>
    public DateTimeOffset? RegisteredAt { get; set; }

    /// <summary>The traits that are sent at the first sign-in; null afterwards.</summary>
    public RegistrationTraits? PendingTraits { get; set; }

    /// <summary>Products bought so far: some are bought again.</summary>
    public List<int> Bought { get; } = [];
}

/// <summary>The details that a customer enters when registering.</summary>
internal sealed record RegistrationTraits(int BirthYear, string Gender, string City, bool MarketingConsent)
{
    public DateOnly? Birthday { get; init; }
}

/// <summary>A browser on a device, with its IP address.</summary>
internal sealed record Device(string DeviceId, string AnonymousId, string Ip, string UserAgent, string IpCountry);

/// <summary>A payment card.</summary>
internal sealed record Card(string Fingerprint, string Scheme, string Country);
