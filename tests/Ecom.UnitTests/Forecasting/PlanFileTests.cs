using System.Text;
using Ecom.Forecasting.Sheets;
using Ecom.Shops;
using Ecom.UnitTests.Import;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Ecom.UnitTests.Forecasting;

/// <summary>Sheets as people and spreadsheets save them.</summary>
public sealed class PlanFileTests
{
    private const string Sheet = "id,share,day,count\r\ncafé,0.2,2027-12-25,1200\r\n";

    private static readonly Encoding _windows = CodePagesEncodingProvider.Instance.GetEncoding(1252)!;

    [Theory]
    [InlineData(Sheet)]
    [InlineData("ID;Share;Day;Count\ncafé;0,2;25.12.2027;1200\n")]
    [InlineData("count\tday\tshare\tid\r1200\t2027-12-25 00:00:00\t20 %\tcafé\r")]
    [InlineData("Plan, final\n\n\"id\",share,DAY,count,,\n\n\"café\",\"0,2\",25/12/2027,1200.0,,\n,,,,,")]
    [InlineData("sep=;\nid;share;day;count\ncafe\u0301;.2;12/25/2027;1 200")]
    [InlineData("id, share, day, count\n \"café\" , \"0,2\", 2027/12/25, 1200")]
    [InlineData("Plan\rid|share|day|count\r\n\ncafé|0.2|25-12-2027 0:00|1200\r")]
    [InlineData(",id,Notes,share,Date,count\n0,café,x,0.2,\"Dec 25, 2027\",\"1,200 pcs\"\n,Total,,,,1200")]
    [InlineData("id;share;day;count\ncafé;0,200;25. Dezember 2027 10:15;1.200\nid;share;day;count")]
    [InlineData("""[{"id": "café", "share": 0.2, "day": 46746, "count": 1200}]""")]
    public async Task The_same_sheet_in_another_format_gives_the_same_rows(string sheet)
    {
        byte[][] saved =
        [
            Encoding.UTF8.GetBytes(sheet),
            [.. Encoding.UTF8.Preamble, .. Encoding.UTF8.GetBytes(sheet)],
            [.. Encoding.Unicode.Preamble, .. Encoding.Unicode.GetBytes(sheet)],
            Encoding.Unicode.GetBytes(sheet),
            [.. Encoding.BigEndianUnicode.Preamble, .. Encoding.BigEndianUnicode.GetBytes(sheet)],
            _windows.GetBytes(sheet.Replace("e\u0301", "é", StringComparison.Ordinal)),
        ];
        foreach (var bytes in saved)
        {
            var file = await ReadAsync(bytes);
            var (_, sent) = Assert.Single(file.Read(Parse));

            Assert.Equal(("café", 0.2, new DateOnly(2027, 12, 25), 1200), sent);
            Assert.Empty(file.ToResponse().Wrong);
        }
    }

    [Theory]
    [InlineData("b,0.2,03/04/2027,1", "day", "2027-04-03 or 2027-03-04")]
    [InlineData("b,0.2,2027-02-30,1", "day", "calendar")]
    [InlineData("b,0.2,next week,1", "day", "like 2027-03-31")]
    [InlineData("b,0.2,3 March,1", "day", "like 2027-03-31")]
    [InlineData("b,£0.20,2027-02-03,1", "share", "without a currency")]
    [InlineData("b,0.2,2027-02-03,#N/A", "count", "error of a formula")]
    [InlineData("b,much,2027-02-03,1", "share", "'much' is not a number")]
    [InlineData("b,1,2027-02-03,\"1,200\"", "count", "ambiguous")]
    [InlineData("b,0.2,2027-02-03,1.5", "count", "not a whole number")]
    [InlineData("b,0,2,2027-02-03,1", "line", "quotes")]
    [InlineData(",0.2,2027-02-03,1", "id", "missing")]
    public async Task An_invalid_line_is_reported_with_the_reason_and_the_others_are_accepted(
        string line, string field, string reason)
    {
        var file = await ReadAsync(Encoding.UTF8.GetBytes($"id,share,day,count\n\"a\nb\",1,2027-01-01,1\n\n{line}\n"));

        Assert.Equal("a b", Assert.Single(file.Read(Parse)).Value.Id);
        var response = file.ToResponse();
        Assert.Equal((2, 1), (response.Lines, response.Taken));
        var wrong = Assert.Single(response.Wrong);
        Assert.Equal((5, field), (wrong.Line, wrong.Field));
        Assert.Contains(reason, wrong.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_sheets_of_a_workbook_that_have_the_same_columns_are_read_together()
    {
        var file = await ReadAsync(TestWorkbook.Create(
            ("Help", ["Fill in one sheet per country."]),
            ("India", ["Plan", "", "ID|Share|Date", "4711|0.125|=46746|a remark", "b|1|=46746"]),
            ("China", ["Date|ID|Share", "=46746|b|2"])));

        Assert.Equal(
            ("4711", 0.125, new DateOnly(2027, 12, 25), null),
            Assert.Single(file.ReadUnique(Parse, line => line.Id)).Value);
        var response = file.ToResponse();
        Assert.Equal(["Column 4"], response.IgnoredColumns);
        Assert.Matches("Help.* not read", Assert.Single(response.Warnings));
        Assert.Matches("^China: .*'1' in line 5 of India and '2' in line 2 of China", response.Wrong[1].Reason);
    }

    [Fact]
    public async Task Another_date_in_the_file_resolves_the_order_of_day_and_month()
    {
        var file = await ReadAsync("id,share,day,count\na,1,03/04/2027,1\nb,1,25/12/2027,1\n"u8.ToArray());

        Assert.Equal(new DateOnly(2027, 4, 3), file.Read(Parse).First().Value.Day);
    }

    [Theory]
    [InlineData("id,share\na,1\n", "must name the columns: id, share, day")]
    [InlineData("id,share,day,Categroy\na,1,2027-01-01,red\n", "looks like category")]
    [InlineData("id,share,day,Day\na,1,2027-01-01,2027-01-01\n", "listed twice")]
    [InlineData("id,share,day,count\n\n", "There are no lines")]
    [InlineData("id,share,day,count\n\"a,1,2027-01-01,1\n", "Line 2 opens a quote")]
    [InlineData("id,share,day\r\n\r\na,1,2027-01-01\r\nb,1, \"", "Line 4 opens a quote")]
    [InlineData("PK\u0003\u0004\u0014\0\u0006", "damaged")]
    [InlineData("", "The file is empty")]
    public async Task An_invalid_sheet_is_rejected_with_the_reason(string text, string reason)
    {
        var rejected = await Assert.ThrowsAsync<BadHttpRequestException>(() => ReadAsync(Encoding.UTF8.GetBytes(text)));

        Assert.Contains(reason, rejected.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_sheet_may_have_20000_lines_and_no_more()
    {
        var sheet = "id,share,day\n" + string.Concat(Enumerable.Repeat("a,1,2027-01-01\n\n", 20_000));

        Assert.Equal(20_000, (await ReadAsync(Encoding.UTF8.GetBytes(sheet))).ToResponse().Lines);
        var error = await Assert.ThrowsAsync<BadHttpRequestException>(
            () => ReadAsync(Encoding.UTF8.GetBytes(sheet + "b")));
        Assert.Contains("At most 20000 lines", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_declared_code_page_is_used_if_the_file_is_not_unicode()
    {
        var text = Encoding.GetEncoding("iso-8859-1").GetBytes("id,share,day\n\u00C8,1,2027-01-01\n");

        Assert.Equal("Č", (await ReadAsync(text, "text/csv; charset=windows-1250")).Read(Parse).Single().Value.Id);
        await Assert.ThrowsAsync<BadHttpRequestException>(() => ReadAsync(text, "text/csv; charset=none"));
    }

    [Fact]
    public async Task A_damaged_character_does_not_change_the_detected_code_page()
    {
        byte[] text = [.. "id,share,day\nété café,1,2027-01-01\n"u8, 0xE9];

        await Assert.ThrowsAsync<BadHttpRequestException>(() => ReadAsync(text));
    }

    private static (string Id, double Share, DateOnly Day, int? Count) Parse(PlanLine line) => (
        line.RequiredText("id"), line.RequiredShare("share"), line.RequiredDay("day"), line.Integer("count"));

    private static Task<PlanFile> ReadAsync(byte[] bytes, string type = "text/csv") => PlanFile.ReadAsync(
        new DefaultHttpContext
        {
            Request = { Body = new MemoryStream(bytes), ContentType = type },
            RequestServices = new ServiceCollection()
                .AddSingleton(new Shop(Options.Create(new ShopOptions()))).BuildServiceProvider(),
        }.Request,
        ["id", "share", "day"],
        ["count", "category"],
        CancellationToken.None);
}
