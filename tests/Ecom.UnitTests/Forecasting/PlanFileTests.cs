using System.Text;
using System.Text.Json;
using Ecom.Forecasting.Sheets;
using Ecom.Shops;
using Ecom.UnitTests.Import;
using Microsoft.AspNetCore.Http;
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
    [InlineData("id;share;day;count\ncafé;0,200;25. December 2027 10:15;1.200\nid;share;day;count")]
    [InlineData("Plan, final\nid;share;day;count\ncafé;0,2;25.12.2027;1200\n")]
    [InlineData("```csv\nid,share,day,count\n-,%,-,-\ncafé,0.2,2027-12-25,1200\n```")]
    [InlineData("""[{"id": "café", "share": 0.2, "day": 46746, "count": 1200}]""")]
    public async Task The_same_sheet_in_another_format_gives_the_same_rows(string sheet)
    {
        (byte[], string)[] saved =
        [
            (Encoding.UTF8.GetBytes(sheet), "iso-8859-1"),
            ([.. Encoding.UTF8.Preamble, .. Encoding.UTF8.GetBytes(sheet)], "utf-8"),
            ([.. Encoding.Unicode.Preamble, .. Encoding.Unicode.GetBytes(sheet)], "utf-8"),
            ([.. Encoding.BigEndianUnicode.Preamble, .. Encoding.BigEndianUnicode.GetBytes(sheet)], "utf-8"),
            (Encoding.Unicode.GetBytes(sheet), "utf-16"),
            (_windows.GetBytes(sheet.Replace("e\u0301", "é", StringComparison.Ordinal)), "windows-1252"),
        ];
        foreach (var (bytes, charset) in saved)
        {
            var file = await ReadAsync(bytes, "charset", charset);
            var (_, sent) = Assert.Single(file.Read(Parse));

            Assert.Equal(("café", 0.2, new DateOnly(2027, 12, 25), 1200), sent);
            Assert.Empty(file.ToResponse().Wrong);
        }
    }

    [Theory]
    [InlineData("b,0.2,25/03/202,1", "day", "calendar")]
    [InlineData("b,0.2,2027-02-30,1", "day", "calendar")]
    [InlineData("b,0.2,next week,1", "day", "like 2027-03-31")]
    [InlineData("b,0.2,3 March,1", "day", "like 2027-03-31")]
    [InlineData("b,£0.20,2027-02-03,1", "share", "without a currency")]
    [InlineData("b,0.2,2027-02-03,#N/A", "count", "error of a formula")]
    [InlineData("b,much,2027-02-03,1", "share", "'much' is not a number")]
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
    public async Task Other_values_in_the_file_resolve_its_formats()
    {
        var file = await ReadAsync("id;share;day;count\na;1,125;03/04/2027;1,200\nb;0.5;12/25/2027;1\n"u8.ToArray());

        Assert.Equal(("a", 1.125, new DateOnly(2027, 3, 4), 1200), file.Read(Parse).First().Value);
    }

    [Theory]
    [InlineData("È;1;2027-04-03;1200", "charset", "windows-1250", "Central European: Č", "Č")]
    [InlineData("a;1;03/04/2027;1200", "dates", "day-first", "day-first: 3 April 2027", "a")]
    [InlineData("a;1;04/03/2027;1200", "dates", "month-first", "month-first: 3 April 2027", "a")]
    [InlineData("a;1;3 avril 2027;1200", "dates", "fr", "French: 3 April 2027", "a")]
    [InlineData("a;1;2027-04-03;1.200", "decimal", "comma", "Decimal comma: 1200", "a")]
    [InlineData("a;1;2027-04-03;1200;\nb,c\nd,e\nf,g\n", "separator", "semicolon", "semicolon: [a] [1]", "a")]
    public async Task An_unclear_format_needs_one_answer(
        string line, string parameter, string answer, string example, string id)
    {
        var sheet = _windows.GetBytes($"id;share;day;count\n{line}");

        var asked = await Assert.ThrowsAsync<BadHttpRequestException>(
            async () => _ = (await ReadAsync(sheet)).Read(Parse).ToArray());

        Assert.Matches($"{parameter} .*one of: .*{answer}", asked.Message);
        var choices = JsonSerializer.SerializeToNode(asked.Data["question"])!["choices"]!;
        Assert.StartsWith(example, (string?)choices[answer], StringComparison.Ordinal);
        var file = await ReadAsync(sheet, parameter, answer);
        Assert.Equal((id, 1, new DateOnly(2027, 4, 3), 1200), file.Read(Parse).First().Value);
    }

    [Theory]
    [InlineData("dates", "month-first", "day")]
    [InlineData("decimal", "comma", "share")]
    public async Task A_value_that_contradicts_the_answer_is_rejected(string parameter, string answer, string field)
    {
        var file = await ReadAsync("id,share,day\na,0.5,25/12/2027"u8.ToArray(), parameter, answer);

        Assert.Empty(file.Read(Parse));
        Assert.Equal(field, Assert.Single(file.ToResponse().Wrong).Field);
    }

    [Theory]
    [InlineData("charset", "none", "not an encoding")]
    [InlineData("charset", "utf-8", "not text in UTF-8")]
    [InlineData("separator", "space", "separator must be")]
    [InlineData("dates", "soon", "Dates are")]
    [InlineData("decimal", "dot", "decimal must be")]
    public async Task An_unusable_answer_is_refused(string parameter, string answer, string reason)
    {
        byte[] sheet = [.. "id,share,day\na"u8, .. parameter == "charset" ? (byte[])[0xE9] : [], .. ",1,46746"u8];

        var refused = await Assert.ThrowsAsync<BadHttpRequestException>(() => ReadAsync(sheet, parameter, answer));

        Assert.Contains(reason, refused.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("id,share\na,1\n", "must name the columns: id, share, day")]
    [InlineData("id,share,day,Categroy\na,1,2027-01-01,red\n", "looks like category")]
    [InlineData("id,share,day,Day\na,1,2027-01-01,2027-01-01\n", "listed twice")]
    [InlineData("id,share,day,count\n\n", "There are no lines")]
    [InlineData("id,share,day,count\n\"a,1,2027-01-01,1\n", "Line 2 opens a quote")]
    [InlineData("id,share,day\r\n\r\na,1,2027-01-01\r\nb,1, \"", "Line 4 opens a quote")]
    [InlineData("id,share,day\n\"a,1,2027-01-01\n\"b\",1,2027-01-01", "Line 2 opens a quote")]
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

    private static (string Id, double Share, DateOnly Day, int? Count) Parse(PlanLine line) => (
        line.RequiredText("id"), line.RequiredShare("share"), line.RequiredDay("day"), line.Integer("count"));

    private static Task<PlanFile> ReadAsync(byte[] bytes, string? parameter = null, string? answer = null)
    {
        var type = parameter == "charset" ? $"text/csv; charset={answer}" : "text/csv";
        var http = new DefaultHttpContext { Request = { Body = new MemoryStream(bytes), ContentType = type } };
        var shop = new Shop(Options.Create(new ShopOptions()));
        return PlanFile.ReadAsync(
            new(http.Request, shop, TimeProvider.System, Get("separator"), Get("dates"), Get("decimal")),
            ["id", "share", "day"],
            ["count", "category"],
            CancellationToken.None);

        string? Get(string name) => name == parameter ? answer : null;
    }
}
