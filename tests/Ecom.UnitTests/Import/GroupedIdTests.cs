using Ecom.Import.Mappings;
using Ecom.Import.Reading;

namespace Ecom.UnitTests.Import;

/// <summary>Ids to which a spreadsheet added a thousands separator.</summary>
public sealed class GroupedIdTests : IDisposable
{
    private const string Header = "InvoiceNo;StockCode;Description;Quantity;InvoiceDate;UnitPrice;CustomerID;Country\n";
    private static readonly ReadOptions _numbers = ShopFiles.Answer("ids=numbers");

    private readonly ShopFiles _files = new();

    public void Dispose() => _files.Dispose();

    [Theory]
    [InlineData(",", "")]
    [InlineData(".", "")]
    [InlineData(" ", "")]
    [InlineData("\u00a0", "")]
    [InlineData("'", "")]
    [InlineData(",", ".00")]
    [InlineData(".", ",0")]
    public void As_numbers_they_give_the_events_of_the_clean_file(string separator, string fraction)
    {
        var history = _files.Read(Orders(separator, fraction), _numbers);

        Assert.Equal(Texts(_files.Read(Orders(""))), Texts(history));
    }

    [Fact]
    public void Without_a_choice_the_cause_and_the_option_are_reported()
    {
        var message = Assert.Throws<SetupException>(() => _files.Read(Orders(","))).Message;

        Assert.Contains("Ids such as 1,001 have a thousands separator", message, StringComparison.Ordinal);
        Assert.EndsWith("Say --ids numbers or as-written.", message, StringComparison.Ordinal);
    }

    [Fact]
    public void As_written_they_keep_the_message_ids_of_earlier_imports() => Assert.Contains(
        ShopFiles.Events(_files.Read(Orders(","), ShopFiles.Answer("ids=as-written"))),
        item => item.GetProperty("messageId").GetString() == "online-retail-1,001");

    [Theory]
    [InlineData("1002")]
    [InlineData("1,002")]
    [InlineData("1.02")]
    [InlineData("007")]
    [InlineData("MUG")]
    public void A_column_with_an_id_in_another_style_stays_as_it_is(string other)
    {
        var history = _files.Read(
            $"{Header}1;1.001;Mug;1;2026-03-01;5;k;\n1;{other};Cup;1;2026-03-01;5;k;\n", _numbers);

        Assert.Contains("\"product_id\":\"1.001\"", Texts(history)[0], StringComparison.Ordinal);
    }

    [Fact]
    public void Ids_that_are_numbers_in_one_file_are_numbers_in_all()
    {
        var pure = _files.Write("a.csv", $"{Header}1;1,001;Mug;1;2026-03-01;5;k;\n");
        var mixed = _files.Write("b.csv", $"{Header}2;CUP;Cup;1;2026-03-02;5;k;\n2;1,001;Mug;1;2026-03-02;5;k;\n");

        var orders = Texts(_files.Read([pure, mixed], _numbers));

        Assert.Equal(2, orders.Count(order => order.Contains("\"product_id\":\"1001\"", StringComparison.Ordinal)));
    }

    private static string[] Texts(History history) => [.. ShopFiles.Events(history).Select(item => item.GetRawText())];

    // The third row continues the order of the second.
    private static string Orders(string separator, string fraction = "") => Header + """
        999~;12~;Mug;1;2026-03-01;5;guest;France
        1_001~;90_001~;Cup;2;2026-03-02;6;1_017_850~;France
        ;12~;Mug;1;;5;;

        """.Replace("_", separator, StringComparison.Ordinal).Replace("~", fraction, StringComparison.Ordinal);
}
