using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;

namespace Ecom.Api.Profiling;

/// <summary>A saved group of customers, defined by a condition.</summary>
public sealed record Audience
{
    public required Guid AudienceId { get; init; }

    public required string Name { get; init; }

    /// <summary>The purpose for which members are contacted. Only customers who consented to it are members.</summary>
    public required string Purpose { get; init; }

    /// <summary>The condition, in the language described in docs/reference/rules.md.</summary>
    public required string Condition { get; init; }

    /// <summary>The share of members held out as a control group, from 0 to 0.5.</summary>
    public double ControlShare { get; init; }

    public required string CreatedBy { get; init; }

    public required DateTimeOffset CreatedAt { get; init; }

    /// <summary>
    /// The time at which the initial evaluation of all customers finished, or null until then. Later membership changes
    /// are published on the bus.
    /// </summary>
    public DateTimeOffset? FilledAt { get; init; }

    /// <summary>Whether the condition was edited and has yet to be applied to all customers.</summary>
    public bool IsUpdating { get; init; }

    /// <summary>The time at which the audience was retired, or null while it is active.</summary>
    public DateTimeOffset? RetiredAt { get; init; }

    /// <summary>The number of members, excluding the control group. Absent if they were not counted.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public long? Size { get; init; }

    /// <summary>The number of customers in its control group or in that of an open campaign.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public long? HeldOut { get; init; }
}

/// <summary>The result of saving an audience.</summary>
/// <param name="Audience">The saved audience.</param>
/// <param name="Notes">Warnings about possible mistakes in the condition.</param>
public sealed record AudienceSaved(Audience Audience, IReadOnlyList<string> Notes);

/// <summary>The customers that a condition currently matches.</summary>
public sealed record AudiencePreviewResponse
{
    /// <summary>The number of consenting customers who match the condition.</summary>
    public required long Size { get; init; }

    /// <summary>The number of customers who consented to the purpose. Only they can be members.</summary>
    public required long Consenting { get; init; }

    /// <summary>The number of matching customers with or without consent. Present with countAll=true.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public long? Matching { get; init; }

    /// <summary>Up to 10 matching customers.</summary>
    public required IReadOnlyList<AudienceMember> Sample { get; init; }

    /// <summary>Warnings about possible mistakes in the condition.</summary>
    public required IReadOnlyList<string> Notes { get; init; }
}

/// <summary>A field that audience conditions can use.</summary>
/// <param name="Name">The field name.</param>
/// <param name="Type">The type: "number", "text" or "boolean".</param>
/// <param name="Text">A description of the field.</param>
/// <param name="Values">The possible values, if there are only a few. Otherwise it is empty.</param>
public sealed record FieldResponse(string Name, string Type, string Text, IReadOnlyList<string> Values);

/// <summary>A standard audience to start from.</summary>
/// <param name="Id">A stable id, such as "abandoned-cart".</param>
/// <param name="Name">A name for the audience.</param>
/// <param name="Description">Who is in it.</param>
/// <param name="Condition">The condition, with amounts, categories and products from this shop.</param>
public sealed record AudienceTemplate(string Id, string Name, string Description, string Condition)
{
    /// <summary>The data that the template needs and the shop has not sent, or null if it can be used.</summary>
    public string? MissingData { get; init; }
}

/// <summary>A value that a condition can use.</summary>
/// <param name="Value">The value.</param>
/// <param name="Label">The name of a cluster or of one of a group's products, or null for other values.</param>
public sealed record Suggestion(string Value, string? Label);

/// <summary>The size of an audience on one day.</summary>
/// <param name="Day">The day in the shop's time zone.</param>
/// <param name="Size">The number of members at the day's last count, without the control group.</param>
public sealed record DailySize(DateOnly Day, long Size);

/// <summary>The results of the members and the control group, and the differences between them.</summary>
public sealed record GroupComparison
{
    public required GroupAverages Members { get; init; }

    public required GroupAverages Control { get; init; }

    /// <summary>The difference in orders per customer. Null if there are too few customers or buyers.</summary>
    public required Difference? Orders { get; init; }

    /// <summary>
    /// The difference in spend per customer, in minor units of the base currency. Null if there are too few
    /// customers or buyers.
    /// </summary>
    public required Difference? Spent { get; init; }

    /// <summary>The reason why the groups were not compared, or null if they were.</summary>
    public required string? Note { get; init; }
}

/// <summary>The results of a group since its customers entered the audience.</summary>
/// <param name="Customers">The number of customers who entered, including those who have left since.</param>
/// <param name="OrdersEach">The mean number of orders per customer.</param>
/// <param name="SpentEach">The mean spend per customer after refunds, in minor units of the base currency.</param>
/// <param name="Buyers">The number of customers with at least one order.</param>
public sealed record GroupAverages(int Customers, double OrdersEach, double SpentEach, int Buyers);

/// <summary>The members' mean minus the control group's mean.</summary>
/// <param name="Value">The difference.</param>
/// <param name="From">The lower bound of the 95% confidence interval.</param>
/// <param name="To">The upper bound of the 95% confidence interval.</param>
/// <param name="IsCertain">
/// Whether the difference is statistically significant: the interval does not contain 0.
/// </param>
public sealed record Difference(double Value, double From, double To, bool IsCertain);

/// <summary>One page of a list.</summary>
/// <param name="Items">The items, ordered by id.</param>
/// <param name="Next">The cursor of the next page, or null on the last page.</param>
public sealed record Page<TItem>(IReadOnlyList<TItem> Items, string? Next);

/// <summary>A request to preview or save an audience.</summary>
/// <example>
/// {"name": "Lapsed customers", "purpose": "marketing", "condition": "orders >= 2 and days_inactive >= 60",
///  "controlShare": 0.1}
/// </example>
public sealed record AudienceRequest
{
    /// <summary>The name, 1–100 characters, unique among active audiences. It is not required for a preview.</summary>
    public string? Name { get; init; }

    /// <summary>The purpose for which members are contacted. Only customers who consented to it are members.</summary>
    [Required]
    public string? Purpose { get; init; }

    /// <summary>A condition in the rule language, over the fields of <c>GET /v1/audiences/fields</c>.</summary>
    [Required]
    public string? Condition { get; init; }

    /// <summary>
    /// The share of members held out of lists and messages as a control group, from 0 to 0.5. The default is 0.
    /// </summary>
    public double ControlShare { get; init; }
}
