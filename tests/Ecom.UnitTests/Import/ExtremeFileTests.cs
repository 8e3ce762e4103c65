using Ecom.Import.Tables;

namespace Ecom.UnitTests.Import;

/// <summary>Small files with extreme values or shapes are read, or rejected with a reason.</summary>
public sealed class ExtremeFileTests : IDisposable
{
    private readonly ShopFiles _files = new();

    public void Dispose() => _files.Dispose();

    [Theory]
    [InlineData("00:00:1773220562000000")]
    [InlineData("999999999:00")]
    public void A_huge_time_of_day_is_not_a_time(string text) => Assert.False(DateFormat.IsDate($"2026-03-05 {text}"));

    [Theory]
    [InlineData("PK,Name\n1,Mug\n", "PK")]
    [InlineData("""<feed><item lang="de" xml:lang="de"/></feed>""", "lang")]
    public void Unusual_names_are_read(string text, string column) => Assert.Equal(column, Open(text).Head[0][0]);

    [Fact]
    public void The_depth_of_XML_is_limited()
    {
        Assert.Contains("id", Open(Nest(62)).Head[0]);
        AssertRejected(Nest(100), "more than 64 levels");

        static string Nest(int levels) => $"<item id='1'>{Repeat("<a b='1'/><a>", levels)}"
            + $"{Repeat("</a>", levels)}</item>";
    }

    [Fact]
    public void A_record_cannot_expand_to_millions_of_cells() => AssertRejected(
        "{" + string.Concat(Enumerable.Range(0, 2_500).Select(field => $"\"f{field}\":1,"))
            + "\"lines\":[" + Repeat("{},", 2_500) + "{}]}",
        "more than 5,000,000 cells");

    private static string Repeat(string text, int times) => string.Concat(Enumerable.Repeat(text, times));

    private Table Open(string text) => Assert.Single(TableFile.Open(ByteSource.FromFile(_files.Write("export", text))));

    private void AssertRejected(string text, string reason) =>
        Assert.Contains(reason, Assert.Throws<SetupException>(() => Open(text)).Message, StringComparison.Ordinal);
}
