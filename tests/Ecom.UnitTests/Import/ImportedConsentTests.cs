using System.Globalization;
using System.Text.Json;

namespace Ecom.UnitTests.Import;

public sealed class ImportedConsentTests : IDisposable
{
    private readonly ShopFiles _files = new();

    public void Dispose() => _files.Dispose();

    [Fact]
    public void A_withdrawal_in_a_customer_list_counts_from_the_file_date_and_beats_an_earlier_order()
    {
        var consent = ReadConsent(WriteList("2026-04-01"), WriteOrder("2026-03-05", "yes"));

        Assert.False(consent.GetProperty("granted").GetBoolean());
        Assert.Equal(new(2026, 4, 1, 0, 0, 0, TimeSpan.Zero), consent.GetProperty("at").GetDateTimeOffset());
    }

    [Fact]
    public void A_grant_in_a_later_order_beats_the_list() => Assert.True(
        ReadConsent(WriteList("2026-02-01"), WriteOrder("2026-03-05", "yes")).GetProperty("granted").GetBoolean());

    [Fact]
    public void A_repeated_withdrawal_is_a_duplicate_only_if_it_has_the_same_date()
    {
        string ReadId(string file) => ReadIdentify(file).GetProperty("messageId").GetString()!;

        Assert.Equal(ReadId(WriteList("2026-02-01")), ReadId(WriteList("2026-02-01")));
        Assert.NotEqual(ReadId(WriteList("2026-02-01")), ReadId(WriteList("2026-02-20")));
        Assert.NotEqual(ReadId(WriteOrder("2026-02-01", "no")), ReadId(WriteOrder("2026-02-20", "no")));
    }

    private string WriteList(string day)
    {
        var path = _files.Write(
            "customers.csv", "Email,Accepts Email Marketing,Total Spent,Total Orders\na@x.example,no,5.00,1\n");
        File.SetLastWriteTimeUtc(path, DateTime.Parse(day, CultureInfo.InvariantCulture));
        return path;
    }

    private string WriteOrder(string day, string marketing) => _files.Write("orders.csv", ShopFiles.Transpose($"""
        Name              | #1001
        Email             | a@x.example
        Financial Status  | paid
        Accepts Marketing | {marketing}
        Currency          | GBP
        Total             | 5.00
        Created at        | {day} 10:00:00 +0000
        Lineitem quantity | 1
        Lineitem name     | Mug
        Lineitem price    | 5.00
        Lineitem sku      | MUG
        """));

    private JsonElement ReadIdentify(params string[] files) =>
        ShopFiles.Events(_files.Read(files)).Single(sent => sent.GetProperty("type").GetString() == "identify");

    private JsonElement ReadConsent(params string[] files) =>
        ReadIdentify(files).GetProperty("traits").GetProperty("consents")[0];
}
