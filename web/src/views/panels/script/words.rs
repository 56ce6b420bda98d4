//! The script panel's texts in English and Chinese.

use zablab_view::Lang;

crate::base::words::words! {
    Copy: "Copy", "复制";
    Download: "Download", "下载";
    Link: "Copy link", "复制链接";
    AboutCopy: "Copies this text", "复制这段文本";
    AboutDownload: "Saves the run as a .zab file, or as an archive if it has disks", "把运行保存为 .zab 文件，带磁盘时保存为归档";
    AboutLink: "Copies a link to this run at this moment", "复制打开本次运行此刻的链接";
}

crate::base::words::phrases! {
    /// The label in front of the current script line.
    now(line: u32): "This moment, line {line}:", "此刻对应第 {line} 行：";
}
