namespace Ecom.Console.Customers;

/// <summary>The list of audiences returned by the profiling service.</summary>
internal sealed record AudienceList(IReadOnlyList<AudienceFacts> Items);

/// <summary>A saved audience.</summary>
internal sealed record AudienceFacts(
    Guid AudienceId,
    string Name,
    string Purpose,
    string Condition,
    double ControlShare,
    string CreatedBy,
    DateTimeOffset CreatedAt,
    DateTimeOffset? FilledAt,
    long? Size);

/// <summary>A page of audience members.</summary>
internal sealed record MemberList(IReadOnlyList<MemberFacts> Items);

/// <summary>A customer in an audience. Amounts are in minor units of the base currency.</summary>
internal sealed record MemberFacts(
    string CustomerId, DateTimeOffset? EnteredAt, string? Segment, int Orders, long Spent, DateTimeOffset? LastOrderAt);

/// <summary>The comparison of an audience's members with its control group.</summary>
internal sealed record GroupComparison(GroupFacts Members, GroupFacts Control, GroupDifference? Orders, string? Note);

/// <summary>The mean results per customer of a group.</summary>
internal sealed record GroupFacts(int Customers, double OrdersEach, double SpentEach);

/// <summary>The members' mean minus the control group's mean, with its 95% confidence interval.</summary>
internal sealed record GroupDifference(double Value, double From, double To, bool IsCertain);
