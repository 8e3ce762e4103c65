using System.Text;
using Ecom.Import.Tables;

namespace Ecom.UnitTests.Import;

/// <summary>
/// The encoding of a text is UTF-8, marked or chosen by the owner. Text is never decoded incorrectly.
/// </summary>
public sealed class TextEncodingTests
{
    [Theory]
    [InlineData("name,price\nCafetière à piston,12\nBøf Müller,8\n", "utf-8", "UTF-8")]
    [InlineData("name,price\nCafetière à piston,12\nBøf Müller,8\n", "utf-16", "UTF-16")]
    public void Unicode_is_read_as_it_was_saved(string text, string saved, string name)
    {
        var source = Saved(text, saved);

        var found = TextEncoding.Resolve(source);

        using var reader = found.Read(source);
        Assert.Equal((name, text), (found.Name, reader.ReadToEnd()));
    }

    [Theory]
    [InlineData("Cafetière", "windows-1252")]
    [InlineData("Żółty", "windows-1250")]
    [InlineData("ボールペン", "shift_jis")]
    [InlineData("Ручка", "windows-1251")]
    [InlineData("钢笔", "gb18030")]
    public void Other_text_is_shown_in_each_encoding_for_the_owner_to_choose(string name, string saved)
    {
        var text = $"name,price\n{name},12\n";
        var source = Saved(text, saved);

        var question = Assert.Single(Assert.Throws<SetupException>(() => TextEncoding.Resolve(source)).Prompts);
        Assert.Contains(name, question.Labels[saved]);
        using var reader = TextEncoding.Resolve(source, saved).Read(source);
        Assert.Equal(text, reader.ReadToEnd());
    }

    private static ByteSource Saved(string text, string encoding)
    {
        Encoding.RegisterProvider(CodePagesEncodingProvider.Instance);
        var saved = Encoding.GetEncoding(encoding);
        byte[] bytes = [.. saved.GetPreamble(), .. saved.GetBytes(text)];
        return new ByteSource("products.csv", () => new MemoryStream(bytes));
    }
}
