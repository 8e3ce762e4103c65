using Ecom.Algorithms.Recommendation;
using Ecom.Lab.Evaluate;
using Ecom.Lab.Evaluate.Fraud;
using Ecom.UnitTests.Import;

namespace Ecom.UnitTests.Lab.Evaluate;

/// <summary>Files that the first release could read give the same values, and assumptions are reported.</summary>
public sealed class ReleasedFileTests : IDisposable
{
    private const string Header = "TX_DATETIME,CUSTOMER_ID,TERMINAL_ID,TX_AMOUNT,TX_FRAUD\n";

    private readonly ShopFiles _files = new();
    private readonly List<string> _messages = [];

    public void Dispose() => _files.Dispose();

    [Theory]
    [InlineData("anna; lamp; 1.250\nben; lamp; 4\n")]
    [InlineData("anna;lamp;1.250\nben;lamp;4\n")]
    [InlineData("anna,lamp,1.250\nben,lamp,4\n")]
    public void Ratings_never_have_a_thousands_separator(string text)
    {
        Assert.Equal([1.25f, 4], RatingsFile.Read(Write(text), _messages.Add).Values);
        Assert.Contains("1.250 may be thousands", Assert.Single(_messages), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("PK1 lamp 3.5\nPK2 lamp 4\n")]
    [InlineData("{1},lamp,3.5\n{2},lamp,4\n")]
    [InlineData("Lee, A::lamp::3.5\nLee, B::lamp::4\n")]
    [InlineData("1,7,3.5,a|b|1|2|3\n2,7,4,a|b|1|2|3\n")]
    [InlineData("\"Al,lamp,3.5\nBo,lamp,4\n")]
    [InlineData("\"Lee, A\",7,3.5\n\"Lee, B\",7,4\n")]
    [InlineData("1;7;3,5;0,25\n2;7;4,0;0,75\n")]
    [InlineData("{\"user\":1,\"item\":7,\"rating\":3.5}\n{\"user\":2,\"item\":7,\"rating\":4}\n")]
    public void Ids_and_extra_columns_do_not_change_ratings(string text)
    {
        var file = RatingsFile.Read(Write(text), _messages.Add);

        Assert.Equal([3.5f, 4], file.Values);
        Assert.Equal((2, 1, 0), (file.UserCount, file.ItemCount, _messages.Count));
    }

    [Fact]
    public void Comma_separated_payments_have_a_decimal_point_and_the_month_first()
    {
        var file = TransactionFile.Read(Write(Header + "04/01/2018 10:00,c,t,57.160,0\n"), _messages.Add);

        Assert.Equal((5_716, Milliseconds(hour: 10)), (file.Amounts[0], file.AtMs[0]));
        Assert.Collection(
            _messages,
            line => Assert.Contains("57.160 may be thousands", line, StringComparison.Ordinal),
            line => Assert.Contains("the month is taken to come first", line, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("2018-04-01 10 PM")]
    [InlineData("22:00 2018-04-01")]
    public void Times_of_payments_may_have_rare_forms(string time) =>
        Assert.Equal([Milliseconds(hour: 22)], TransactionFile.Read(Write($"{Header}{time},c,t,5,0\n")).AtMs);

    [Theory]
    [InlineData(';', "2018-04-01;c;t;1.250;0", "1.250 may be thousands")]
    [InlineData(';', "04/01/2018;c;t;5;0", "may begin with day or month")]
    [InlineData(',', "13/04/2018,c,t,5,0\n04/13/2018,c,t,5,0", "some dates begin with the day")]
    [InlineData(',', "10:15,c,t,5,0", "a time is")]
    public void No_other_payment_format_is_assumed(char separator, string rows, string expected) => Assert.Contains(
        expected,
        Assert.Throws<SetupException>(() => TransactionFile.Read(Write(Header.Replace(',', separator) + rows))).Message,
        StringComparison.Ordinal);

    [Fact]
    public void An_item_with_rating_in_its_name_is_not_a_header() => Assert.Equal(
        4, InteractionFile.Read(Write("ann decorating-kit mug\nben mug lamp\n"), new IdIndex(), new IdIndex()).Count);

    private static long Milliseconds(int hour) =>
        new DateTimeOffset(2018, 4, 1, hour, 0, 0, TimeSpan.Zero).ToUnixTimeMilliseconds();

    private string Write(string text) => _files.Write("data.csv", text);
}
