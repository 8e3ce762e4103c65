using System.Globalization;
using System.Text;
using Ecom.Cli.Import;
using Ecom.Import.Tables;

namespace Ecom.UnitTests.Import;

/// <summary>Numbers, dates, zones and letters as people and programs write them.</summary>
public sealed class FormatTests : IDisposable
{
    private const string Header = "InvoiceNo;StockCode;Description;Quantity;InvoiceDate;UnitPrice;CustomerID;Country\n";

    private readonly ShopFiles _files = new();

    public void Dispose() => _files.Dispose();

    [Theory]
    [InlineData("12.50", '.', "12.50")]
    [InlineData("1.250,00", ',', "1250.00")]
    [InlineData("1,250.5", '.', "1250.5")]
    [InlineData("1 250,00", ',', "1250.00")]
    [InlineData("1'250.00", '.', "1250.00")]
    [InlineData("1,00,000", '.', "100000")]
    [InlineData("19.90 EUR", '.', "19.90")]
    [InlineData("€ -5,00", ',', "-5.00")]
    [InlineData("(5.00)", '.', "-5.00")]
    [InlineData("-$18.00", '.', "-18.00")]
    [InlineData("($1,250.00)", '.', "-1250.00")]
    [InlineData("5,00-", ',', "-5.00")]
    [InlineData("12,-", ',', "12")]
    [InlineData("R$ 8,50", ',', "8.50")]
    [InlineData("1.99E1", '.', "19.9")]
    [InlineData("12,50", '.', null)]
    [InlineData("0,125", '.', null)]
    [InlineData("1.250.5", ',', null)]
    [InlineData("about 12", '.', null)]
    [InlineData("#VALUE!", '.', null)]
    [InlineData("1.2.3", '.', null)]
    public void Numbers_are_read_with_their_signs_and_units(string text, char point, string? expected) => Assert.Equal(
        expected is null ? null : decimal.Parse(expected, CultureInfo.InvariantCulture), NumberText.Read(text, point));

    [Theory]
    [InlineData("2026-03-05 10:15", "2026-03-05T09:15:00Z")]
    [InlineData("2026-03-05T10:15:02.5Z", "2026-03-05T10:15:02.5Z")]
    [InlineData("2026-03-05 10:15:02 +0530", "2026-03-05T04:45:02Z")]
    [InlineData("2026-03-05 10:15:02 UTC", "2026-03-05T10:15:02Z")]
    [InlineData("05.03.2026 10:15", "2026-03-05T09:15:00Z")]
    [InlineData("5/3/26 1:15 PM", "2026-03-05T12:15:00Z")]
    [InlineData("20260305", "2026-03-04T23:00:00Z")]
    [InlineData("1772705702", "2026-03-05T10:15:02Z")]
    [InlineData("1772705702000000", "2026-03-05T10:15:02Z")]
    [InlineData("46086.5", "2026-03-05T11:00:00Z")]
    [InlineData("Mar 5, 2026 10:15", "2026-03-05T09:15:00Z")]
    [InlineData("05.03.2026 10:15 Uhr", "2026-03-05T09:15:00Z")]
    [InlineData("05.03.2026 10.15", "2026-03-05T09:15:00Z", "d.M.yyyy H.mm")]
    [InlineData("46086 10:15:00", "2026-03-05T09:15:00Z")]
    [InlineData("Mar 5, 2026 1:15:02 AM PST", "2026-03-05T09:15:02Z")]
    [InlineData("2026-03-05 10:15 GMT+2", "2026-03-05T08:15:00Z")]
    [InlineData("3/5/2026 1:15:00 pm", "2026-03-05T12:15:00Z", "month-first")]
    [InlineData("2026-03-05 10:15 Europe/London", "2026-03-05T10:15:00Z")]
    [InlineData("2026-03-05 10:15 Eastern Time (US & Canada)", "2026-03-05T15:15:00Z")]
    [InlineData("2026-07-05 10:15 Eastern Time (US & Canada)", "2026-07-05T14:15:00Z")]
    [InlineData("2026-03-05 10:15 Sydney", "2026-03-04T23:15:00Z")]
    [InlineData("2026-03-05 10:15 Atlantis", null)]
    [InlineData("2026年3月5日 10:15", "2026-03-05T09:15:00Z")]
    [InlineData("2026. 3. 5. 10:15", "2026-03-05T09:15:00Z")]
    [InlineData("Mar-05-26", "2026-03-04T23:00:00Z")]
    [InlineData("05-Mrz-26", "2026-03-04T23:00:00Z", "de")]
    [InlineData("5. Mär 2026", "2026-03-04T23:00:00Z", "de")]
    [InlineData("5. März 2026", "2026-03-04T23:00:00Z", "de")]
    [InlineData("jeudi 5 mars 2026 10:15", "2026-03-05T09:15:00Z", "fr")]
    [InlineData("5 de marzo de 2026, 10:15", "2026-03-05T09:15:00Z", "es")]
    [InlineData("Thu, 05 Mar 2026 10:15:02 +0000", "2026-03-05T10:15:02Z")]
    [InlineData("31.02.2026", null)]
    [InlineData("10:15 PM", null)]
    [InlineData("5/3 10:15", null)]
    [InlineData("March 2026", null)]
    [InlineData("yesterday", null)]
    public void Times_use_their_own_zone_or_that_of_the_shop(string text, string? expected, string format = "day-first")
    {
        var berlin = TimeZoneInfo.FindSystemTimeZoneById("Europe/Berlin");

        var isTime = DateFormat.Parse(format).TryRead(text, berlin, out var time);

        Assert.Equal(expected is not null, isTime);
        Assert.Equal(expected is null ? default
            : DateTimeOffset.Parse(expected, CultureInfo.InvariantCulture), time);
    }

    [Fact]
    public void A_copy_from_a_German_spreadsheet_needs_only_its_encoding()
    {
        var path = _files.Write("shop.csv", Header + """
            1;90001;Tüte;2;05.03.2026 10:15;12,50;K1;Germany
            2;90002;Größe;1;11.03.2026 09:00;1.250,00;K2;Germany

            """, Encoding.Latin1);

        var history = _files.Read([path], ShopFiles.Answer("encoding=windows-1252"));

        Assert.Contains("windows-1252", history.Tables[0].Table.Format, StringComparison.Ordinal);
        Assert.Equal(1_275m, ShopFiles.Report(history).Revenue);
        Assert.Equal(new DateTimeOffset(2026, 3, 5, 10, 15, 0, TimeSpan.Zero), history.Figures.First);
        Assert.Equal(["Tüte", "Größe"], history.Catalogue.ToShop().Select(product => product.Name));
    }

    [Fact]
    public void An_ambiguous_column_requires_a_choice_and_is_never_guessed()
    {
        const string Text =
            Header + "1;90001;Mug;2;05/03/2025 10:15;12;K1;\n2;90002;Tee;1;11/03/2025 09:00;1.250;K2;\n";

        var failure = Assert.Throws<SetupException>(() => _files.Read(Text));
        Assert.Contains("--decimal point or comma", failure.Message, StringComparison.Ordinal);
        Assert.Contains("--dates day-first or month-first", failure.Message, StringComparison.Ordinal);

        var history = _files.Read(Text, ShopFiles.Answer("dates=month-first", "decimal=comma"));
        Assert.Equal(1_274m, ShopFiles.Report(history).Revenue);
        Assert.Equal(5, history.Figures.First!.Value.Month);
    }

    [Fact]
    public void One_clear_value_decides_for_its_column_and_a_contradiction_is_asked()
    {
        const string Text = Header + "1;90001;Mug;1;03/05/2026;1.250;K1;\n2;90001;Mug;1;03/13/2026;1.5;K1;\n";
        const string Mixed = Text + "3;90001;Mug;1;13/03/2026;1;K1;\n";

        Assert.Equal(new DateTimeOffset(2026, 3, 5, 0, 0, 0, TimeSpan.Zero), _files.Read(Text).Figures.First);
        Assert.Equal("shop.csv:dates",
            Assert.Single(Assert.Throws<SetupException>(() => _files.Read(Mixed)).Prompts).Id);
        Assert.Equal(
            ["time '13/03/2026' is not a date"],
            _files.Read(Mixed, ShopFiles.Answer("dates=month-first")).Rejected.Reasons.Keys);
    }

    [Theory]
    [InlineData("", "5 mars 2026", "dates=fr")]
    [InlineData("Sales of March\n", "2026-03-05", "separator=semicolon")]
    [InlineData("Sales, all stores\n", "2026-03-05", "separator=semicolon")]
    public void What_a_library_cannot_read_takes_one_answer(string title, string date, string answer)
    {
        var text = $"{title}{Header}1;90001;Mug;2;{date};12,50;K1;\n";

        var question = Assert.Single(Assert.Throws<SetupException>(() => _files.Read(text)).Prompts);
        var history = _files.Read(text, ShopFiles.Answer(answer));

        Assert.Contains(answer, question.Choices.Select(choice => $"{question.Id.Split(':')[1]}={choice}"));
        Assert.Equal((25m, 3), (ShopFiles.Report(history).Revenue, history.Figures.First!.Value.Month));
    }

    [Theory]
    [InlineData("utf-16", "UTF-16")]
    [InlineData("utf-8", "UTF-8")]
    public void Encodings_are_detected_by_their_byte_order_mark(string encoding, string name)
    {
        var history = _files.Read(
        [
            _files.Write("shop.csv", Header + "1;1;κούπα;1;2026-03-05;1.5;K1;\n", Encoding.GetEncoding(encoding)),
        ]);

        Assert.StartsWith(name, history.Tables[0].Table.Format, StringComparison.Ordinal);
        Assert.Equal("κούπα", Assert.Single(history.Catalogue.ToShop()).Name);
    }

    [Fact]
    public void A_character_in_another_encoding_rejects_only_its_row()
    {
        var text = Encoding.UTF8.GetBytes(
            Header + "1;1;Größe über ä;1;2026-03-05;1.5;K1;\n2;2;Mug?;1;2026-03-05;1.5;K1;\n");
        text[Array.IndexOf(text, (byte)'?')] = 0xfc;

        var history = _files.Read([_files.Write("shop.csv", text)], ShopFiles.Answer("encoding=utf-8"));

        Assert.Equal((1, 1), (history.Rejected.Count, ShopFiles.Report(history).Orders));
    }
}
