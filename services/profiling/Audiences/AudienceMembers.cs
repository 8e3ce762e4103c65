namespace Ecom.Profiling.Audiences;

/// <summary>Describes a customer as a member of an audience.</summary>
internal static class AudienceMembers
{
    public static AudienceMember From(CustomerProfile profile, DateTimeOffset? enteredAt) => new()
    {
        CustomerId = profile.CustomerId,
        EnteredAt = enteredAt,
        Country = profile.Country,
        Region = profile.Region,
        City = profile.City,
        Gender = profile.Gender,
        BirthYear = profile.BirthYear,
        Segment = profile.Segment,
        Orders = profile.Orders,
        Spent = profile.Kept,
        LastOrderAt = profile.LastOrderAt,
        LastSeenAt = profile.LastSeenAt,
    };
}
