using System.Text;
using Ecom.Import.Tables;

namespace Ecom.UnitTests.Import;

/// <summary>The encoding of a text is detected or requested from the user. Text is never decoded incorrectly.</summary>
public sealed class TextEncodingTests
{
    [Theory]
    [InlineData("name,price\nCafetière à piston,12\nBøf Müller,8\n", "utf-8", "UTF-8")]
    [InlineData("name,price\nCafetière à piston,12\nBøf Müller,8\n", "utf-16", "UTF-16")]
    [InlineData("name,price\nCafetière “à piston” – 5 €,12\nBøf Müller,8\n", "windows-1252", "cp1252")]
    public void Western_text_is_read_as_it_was_saved(string text, string saved, string name)
    {
        var source = Saved(text, saved);

        var found = TextEncoding.Resolve(source);

        using var reader = found.Read(source);
        Assert.Equal((name, text), (found.Name, reader.ReadToEnd()));
    }

    [Theory]
    [InlineData("name,price\nボールペン,12\nノート,8\n", "shift_jis")]
    [InlineData("name,price\nカメ 表,12\nタイヤ,8\n", "shift_jis")]
    [InlineData("name,price\nРучка,12\nБлокнот,8\n", "windows-1251")]
    [InlineData("name,price\n钢笔,12\n笔记本,8\n", "gb18030")]
    public void Other_text_needs_an_explicit_encoding(string text, string saved)
    {
        var source = Saved(text, saved);

        Assert.Contains("--encoding", Assert.Throws<SetupException>(() => TextEncoding.Resolve(source)).Message);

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
