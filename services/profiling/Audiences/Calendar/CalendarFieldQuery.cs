using Ecom.Profiling.Conditions;
using Ecom.Rules.Checking;

namespace Ecom.Profiling.Audiences.Calendar;

/// <summary>The fields that count the shop's days until a date, and so change at its midnight.</summary>
internal static class CalendarFieldQuery
{
    public const string Prefix = "days_until_";
    public const string Birthday = Prefix + "birthday";
    public const string Replenishment = Prefix + "replenishment";

    /// <summary>Finds the products that have the id, variant group, category or brand {0}.</summary>
    public const string NamedProducts = """
        select product_id from products where {0} in (product_id, group_id) or lower({0}) in (
            select lower(label) from unnest(categories || category_paths || brand) as label)
        """;

    public const string Today = "(select (@clock at time zone @zone)::date)";
    private const string Year = "(select date_part('year', @clock at time zone @zone))";

    private const string UntilBirthday =
        $"birthday_in(birthday, {Year} + (birthday_in(birthday, {Year}) < {Today})::int) - {Today}";

    public static IReadOnlyList<CustomerField> All { get; } =
    [
        new()
        {
            Name = Birthday,
            Text = "days until their next birthday, 0 on the day; needs the setting Shop:StoreBirthdays",
            Form = FieldForm.Number,
            Sql = $"(select {UntilBirthday} from birthdays where customer_id = p.customer_id)",
            SetSql = $"select customer_id, {UntilBirthday} as value from birthdays",
            Max = 365,
        },
        new()
        {
            Name = Prefix + "next_order",
            Text = "days until the predicted date of their next order",
            Form = FieldForm.Number,
            Sql = "case when s.next_order_at is not null then "
                + $"greatest(0, (s.next_order_at at time zone @zone)::date - {Today}) end",
        },
        ForReplenishment(products: null),
    ];

    /// <summary>Returns the table and filter of current replenishments, of all products or of the named ones.</summary>
    public static string GetReplenishments(string? parameter) => $"replenishments where expires_on >= {Today}"
        + (parameter is null ? "" : $" and (product_id = {{0}} or product_id in ({NamedProducts}))")
            .Replace("{0}", parameter, StringComparison.Ordinal);

    /// <param name="products">A product, variant group, category or brand, or null for all products.</param>
    public static CustomerField ForReplenishment(string? products)
    {
        var rows = GetReplenishments(products is null ? null : "{0}");
        return new CustomerField
        {
            Name = products is null ? Replenishment : new Measure(Replenishment, products).Feature,
            Text = "days until a product is due to be bought again, below 0 after that; "
                + "an argument limits it to a product, group, category or brand",
            Form = FieldForm.Number,
            Sql = $"(select min(due_on) - {Today} from {rows} and customer_id = p.customer_id)",
            SetSql = $"select customer_id, min(due_on) - {Today} as value from {rows} group by customer_id",
            Argument = products,
            Min = double.NegativeInfinity,
        };
    }
}
