using System.Text;
using Ecom.Fraud.Lists;
using Ecom.Shops.Privacy;
using Microsoft.AspNetCore.Http;

namespace Ecom.UnitTests.Fraud;

public sealed class ListFileParserTests
{
    private static readonly ListFileParser _parser = new(
        "device", "Uploaded", new PersonalData(new byte[32]), TimeZoneInfo.Utc, Day(2026, 1, 1));

    [Theory]
    [InlineData("value,reason,expires\n17,Café,2030-03-25", "utf-8")]
    [InlineData("Blocked devices\r\n\r\nDevice;Reason;Expires at;\r\n17.0;Café;25.03.2030;\r\n;;;", "latin1")]
    [InlineData("\uFEFFexpires\tvalue\treason\n3/25/2030\t 17 \tCafé", "utf-16")]
    [InlineData("value,reason,expires\n17,Old\nvalue,reason,expires\n17,Café,2030-03-25", "utf-8")]
    public void A_file_is_read_however_it_was_saved(string text, string encoding)
    {
        var (entries, result) = _parser.Parse(Encoding.GetEncoding(encoding).GetBytes(text), new(encoding));

        Assert.Equal(new NewEntry("17", "Café", Day(2030, 3, 25)), Assert.Single(entries));
        Assert.Empty(result.Errors);
    }

    [Theory]
    [InlineData("b,soon", "not a date")]
    [InlineData("b,2025-01-01", "already expired")]
    [InlineData("4.24242E+15", "damaged")]
    [InlineData("b,,stray", "no column")]
    [InlineData(",2030-01-01", "Required")]
    public void A_bad_row_is_reported_and_the_others_are_kept(string row, string message)
    {
        var (entries, result) = _parser.Parse(Encoding.UTF8.GetBytes($"value,expires\na\n{row}"));

        Assert.Equal(new NewEntry("a", "Uploaded", null), Assert.Single(entries));
        Assert.Equal(3, Assert.Single(result.Errors).Line);
        Assert.Contains(message, result.Errors[0].Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", "is empty")]
    [InlineData("a\nb", "name the columns")]
    [InlineData("value", "no rows")]
    [InlineData("value,device\na,b", "twice")]
    [InlineData("value\n\"a\nb", "never closed")]
    [InlineData("value,expires\na,01/02/2030", "query parameter dates")]
    [InlineData("value\n17.850", "query parameter ids")]
    [InlineData("value\na|b\nc|d", "query parameter separator")]
    [InlineData("v\0a\0l\0u\0e\0", "charset")]
    public void An_unreadable_file_is_rejected(string text, string message) => Assert.Contains(
        message,
        Assert.Throws<BadHttpRequestException>(() => _parser.Parse(Encoding.UTF8.GetBytes(text))).Message,
        StringComparison.Ordinal);

    [Fact]
    public void One_clear_date_settles_the_order_of_day_and_month() => Assert.Equal(
        Day(2030, 2, 1), _parser.Parse([.. "value,expires\na,01/02/2030\nb,25/03/2030"u8]).Entries[0].ExpiresAt);

    [Fact]
    public void The_sender_can_choose_the_format()
    {
        var (entries, _) = _parser.Parse([.. "value,expires\na|b|c,01/02/2030"u8], new(null, "comma"), "month-first");

        Assert.Equal(new NewEntry("a|b|c", "Uploaded", Day(2030, 1, 2)), Assert.Single(entries));
    }

    [Theory]
    [InlineData("numbers", "17850")]
    [InlineData("as-written", "17.850")]
    public void Ids_with_a_thousands_separator_are_read_as_the_sender_says(string ids, string value) =>
        Assert.Equal(value, _parser.Parse([.. "value\n17.850\n12"u8], ids: ids).Entries[0].Value);

    [Fact]
    public void The_number_of_rows_is_limited()
    {
        var full = "value\n" + string.Join('\n', Enumerable.Range(1, ListFileParser.MaxRows));

        Assert.Equal(ListFileParser.MaxRows, _parser.Parse(Encoding.UTF8.GetBytes(full)).Result.Saved);
        Assert.Throws<BadHttpRequestException>(() => _parser.Parse(Encoding.UTF8.GetBytes(full + "\nmore")));
    }

    private static DateTimeOffset Day(int year, int month, int day) => new(year, month, day, 0, 0, 0, TimeSpan.Zero);
}
