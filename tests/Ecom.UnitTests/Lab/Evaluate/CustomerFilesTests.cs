using Ecom.Lab.Evaluate.Customers;

namespace Ecom.UnitTests.Lab.Evaluate;

/// <summary>Files as people save them.</summary>
public sealed class CustomerFilesTests : IDisposable
{
    private readonly string _path = Path.GetTempFileName();

    public void Dispose() => File.Delete(_path);

    [Theory]
    [InlineData(" 00001 0007 19970102  2   29.33\r\n 00002 0008 19970103 1 5\r\n\r\n")]
    [InlineData("customer_id date number_of_cds dollar_value\n00001 19970102 2 29.33\n00002 19970103 1 5.00")]
    [InlineData("\uFEFFcustomer,date,number,value\n\"00001\",\"1997-01-02\",2,\"29.33\"\n00002,1997-01-03,1,5\n,,,\n")]
    [InlineData("value;customer;number;date\n29,33;00001;2;1997-01-02\n5,00;00002;1;1997-01-03\n")]
    public void Purchases_are_the_same_in_every_form(string text) => Assert.Equal(
        [new Purchase("00001", new DateOnly(1997, 1, 2), 29.33), new Purchase("00002", new DateOnly(1997, 1, 3), 5)],
        PurchaseFile.Read(Write(text)));

    [Theory]
    [InlineData("", "no purchases")]
    [InlineData("customer date number value\n", "no purchases")]
    [InlineData("1 19970102 1 5\n2 19971399 1 5\n", "line 2")]
    [InlineData("1 19970102 1 NaN\n", "line 1")]
    public void An_invalid_purchase_is_reported(string text, string expected) =>
        Assert.Contains(expected, Assert.Throws<SetupException>(() => PurchaseFile.Read(Write(text))).Message);

    [Fact]
    public void Texts_become_columns_and_numbers_stay()
    {
        var rows = LabelledFile.Read(
            Write("Age;Kind;Id;Bought\r\n31,5;new;1;TRUE\r\n;old;2;FALSE\r\n40;new;3;FALSE\r\n;;;\r\n"),
            new LabelChoice("bought", null, ["Id"]));

        Assert.Equal(["Age", "Kind = new", "Kind = old"], rows.Features);
        Assert.Equal([31.5f, 1, 0, float.NaN, 0, 1, 40, 1, 0], rows.Values);
        Assert.Equal([true, false, false], rows.Labels);
    }

    [Theory]
    [InlineData("a,b\n1,yes\n2,no\n", "c", null, "has no column 'c'. It has: a, b")]
    [InlineData("a,b\n1,yes\n2,yes\n", "b", null, "every 'b' is 'yes'")]
    [InlineData("a,b\n", "b", null, "there are no rows")]
    [InlineData("a,b\n1,red\n2,blue\n", "b", null, "--positive")]
    [InlineData("a,b\n1,red\n2,blue\n", "b", "green", "no 'b' is 'green'. There are: red, blue")]
    [InlineData("a,b\n1,yes\n2,\n", "b", null, "row 2: 'b' is empty")]
    [InlineData("b\nyes\nno\n", "b", null, "no column is left")]
    [InlineData("a,b\n1,yes\n2,no\n3,no\n4,no\n5,no\n6,no\n7,no\n8,no\n9,no\n0,no\n-,no\n", "b", null, "row 11: 'a'")]
    public void Data_that_cannot_be_trained_on_is_reported(string text, string label, string? positive, string expected)
    {
        var choice = new LabelChoice(label, positive, []);

        Assert.Contains(expected, Assert.Throws<SetupException>(() => LabelledFile.Read(Write(text), choice)).Message);
    }

    private FileInfo Write(string text)
    {
        File.WriteAllText(_path, text);
        return new FileInfo(_path);
    }
}
